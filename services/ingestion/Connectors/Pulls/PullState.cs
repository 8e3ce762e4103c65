using Ecom.Api;
using Ecom.Ingestion.Connectors.Comparisons;
using Ecom.Ingestion.Connectors.Protocols;

namespace Ecom.Ingestion.Connectors.Pulls;

/// <summary>The progress of a connector's pulls. It is stored as JSON after every page.</summary>
internal sealed record PullState
{
    // A vendor's clock may differ, and its lists may show a change late.
    private static readonly TimeSpan _overlap = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan _fullOverlap = TimeSpan.FromDays(2);
    private static readonly TimeSpan _fullInterval = TimeSpan.FromDays(1);

    /// <summary>The start of a whole history.</summary>
    public static DateTimeOffset Earliest { get; } = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The time up to which all changes have been read.</summary>
    public DateTimeOffset Checkpoint { get; init; } = Earliest;

    /// <summary>The start of the history that was asked for; null if it was not recorded.</summary>
    public DateTimeOffset? HistoryFrom { get; init; }

    /// <summary>Whether the current or next pull loads history, which raises no alerts.</summary>
    public bool IsHistory { get; init; } = true;

    /// <summary>Whether someone has asked for the history, so that it waits for no further access.</summary>
    public bool WasRequested { get; init; }

    /// <summary>Whether history has been read for which no models have been requested yet.</summary>
    public bool NeedsTraining { get; init; }

    public DateTimeOffset NextAt { get; init; }

    /// <summary>When the whole catalogue is read again, because some changes do not show in its times.</summary>
    public DateTimeOffset NextFullAt { get; init; }

    public PullRange? Range { get; init; }

    /// <summary>The pages that the current pull has yet to read. It is empty between pulls.</summary>
    public IReadOnlyList<PageRequest> Requests { get; init; } = [];

    public long Objects { get; init; }

    public DateTimeOffset? FinishedAt { get; init; }

    public int Failures { get; init; }

    public string? Error { get; init; }

    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>What the credentials could read at the last check.</summary>
    public IReadOnlyList<AccessCheck> Access { get; init; } = [];

    /// <summary>The subjects that pulls have gone without. The history is loaded again when one is allowed.</summary>
    public IReadOnlyList<string> Missed { get; init; } = [];

    /// <summary>The requests that the next pull repeats, because the vendor had not finished their objects.</summary>
    public IReadOnlyList<PageRequest> Later { get; init; } = [];

    public static PullState From(DateOnly? day)
    {
        var start = day?.Year >= Earliest.Year ? new(day.Value, TimeOnly.MinValue, TimeSpan.Zero) : Earliest;
        return new PullState { Checkpoint = start, HistoryFrom = start };
    }

    /// <summary>Makes a full pull due. An unfinished load of history continues, unless a day is given.</summary>
    public PullState StartNow(DateOnly? from = null)
    {
        if (from is null)
        {
            var requests = IsHistory && Objects > 0 ? Requests.Prepend(AccessStep.Request).Distinct().ToArray() : [];
            return this with { NextAt = default, NextFullAt = default, Error = null, Requests = requests };
        }

        var start = From(from).Checkpoint;
        return new PullState
        {
            Checkpoint = start < Checkpoint ? start : Checkpoint,
            HistoryFrom = HistoryFrom < start ? HistoryFrom : start,
            FinishedAt = FinishedAt,
            WasRequested = true,
            Access = Access,
        };
    }

    public PullState Begin(VendorProtocol protocol, DateTimeOffset now)
    {
        var isFull = NextFullAt <= now;
        var overlap = IsHistory ? TimeSpan.Zero : isFull ? _fullOverlap : _overlap;
        var range = new PullRange(Checkpoint - overlap, now, isFull) { IsHistory = IsHistory };
        var warnings = isFull ? [] : Warnings;
        PageRequest[] check = isFull || Missed.Count > 0 ? [AccessStep.Request] : [];
        PageRequest[] requests = [.. check, .. protocol.Plan(range), .. Later, .. isFull ? ComparisonSteps.Plan : []];
        return this with { Range = range, Requests = requests, Later = [], Objects = 0, Warnings = warnings };
    }

    /// <summary>Records that the first request has returned a page.</summary>
    public PullState Advance(PulledPage page, DateTimeOffset now, TimeSpan interval)
    {
        var next = this with
        {
            Requests = [.. page.Next, .. Requests.Skip(1)],
            Later = [.. Later.Union(page.Later)],
            Objects = Objects + page.Items.Count,
            NextAt = now + page.Pause,
            Failures = 0,
            Error = null,
            Warnings = page.Warning is null ? Warnings : [.. Warnings.Union([page.Warning])],
        };
        return next.Requests.Count > 0 ? next : next with
        {
            Checkpoint = Range!.StartedAt,
            IsHistory = false,
            NeedsTraining = NeedsTraining || IsHistory,
            FinishedAt = now,
            NextAt = now + interval,
            NextFullAt = Range.IsFull ? now + _fullInterval : NextFullAt,
        };
    }

    /// <summary>Returns a delay that doubles with each failure, from 10 seconds to about 10 minutes.</summary>
    public static TimeSpan GetDelay(int failures) => TimeSpan.FromSeconds(10 << Math.Min(failures, 6));

    /// <summary>Schedules another attempt.</summary>
    public PullState Fail(string? error, DateTimeOffset now, TimeSpan? retryAfter = null) => this with
    {
        Error = error,
        Failures = Failures + 1,
        NextAt = now + (retryAfter ?? GetDelay(Failures)),
    };
}

/// <summary>What one pull reads.</summary>
/// <param name="Since">The time of the earliest change, in UTC.</param>
/// <param name="StartedAt">When the pull started.</param>
/// <param name="IsFull">Whether it reads the whole catalogue.</param>
internal sealed record PullRange(DateTimeOffset Since, DateTimeOffset StartedAt, bool IsFull)
{
    public bool IsHistory { get; init; }

    public DateTimeOffset? CatalogueSince => IsFull ? null : Since;
}

/// <summary>A request for one page of a list.</summary>
/// <param name="List">The name of the list.</param>
/// <param name="Path">The path and query, relative to the connector's address, or the name of a step.</param>
/// <param name="IsRequired">Whether the pull stops if it may not read the list. Otherwise it warns.</param>
/// <param name="ParentId">The product whose variations are listed, or the location whose stock is.</param>
internal sealed record PageRequest(string List, string Path, bool IsRequired = false, string? ParentId = null)
{
    /// <summary>The vendor's id of the only object to fetch, or null for a list.</summary>
    public string? Id { get; init; }

    /// <summary>The cursor after which the page starts, or the id of a bulk operation.</summary>
    public string? Cursor { get; init; }

    /// <summary>The bytes of a bulk operation's result that have been read.</summary>
    public long Offset { get; init; }

    /// <summary>How often the step has waited for pending deliveries.</summary>
    public int Waits { get; init; }

    /// <summary>Whether the request is part of the comparison, whose failure does not stop the pull.</summary>
    public bool IsComparison { get; init; }

    /// <summary>Whether an order or customer that the vendor does not find has been deleted.</summary>
    public bool MayBeDeleted { get; init; }

    /// <summary>Whether the list has been restarted. That happens only once, because other lists wait for it.</summary>
    public bool IsRestarted { get; init; }
}

/// <summary>The objects on a page, and the requests that follow from it.</summary>
internal sealed record PulledPage(IReadOnlyList<VendorItem> Items, IReadOnlyList<PageRequest> Next)
{
    /// <summary>How long to wait in order to stay within the rate limit.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>The requests for the next pull.</summary>
    public IReadOnlyList<PageRequest> Later { get; init; } = [];

    /// <summary>The figures that the vendor lists for the comparison.</summary>
    public IReadOnlyList<VendorOrder> Totals { get; init; } = [];

    public string? Warning { get; init; }
}

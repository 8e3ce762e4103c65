using Ecom.Ingestion.Connectors.Comparisons;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Imports;
using Ecom.Ingestion.Listing;
using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Connectors.Pulls;

/// <summary>Reads the vendors' lists page by page, and stores their objects as deliveries.</summary>
internal sealed partial class PullJob(
    ConnectorStore connectors,
    DeliveryStore deliveries,
    DeliveryJob processing,
    VendorClient client,
    ComparisonSteps comparison,
    CustomerSteps customers,
    HistoryEndStore history,
    ListingStore listing,
    IOptions<IngestionOptions> options,
    TimeProvider clock,
    RestorePauseCheck pause,
    Leases leases,
    ILogger<PullJob> logger)
    : LeasedJob("connector-pulls", TimeSpan.FromSeconds(5), leases, logger)
{
    // A webhook waits behind the pulled objects that are pending.
    private const int MaxPending = 2_000;
    private const int MaxSingleFailures = 3;

    private bool _hasNone;

    public override IReadOnlyList<string> Tables => ["connectors", "connector_deliveries"];

    protected override TimeSpan IdleInterval => _hasNone ? base.IdleInterval : TimeSpan.Zero;

    /// <summary>Looks for due pulls now.</summary>
    public void Notify() => Wake();

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        _hasNone = false;
        if (await pause.IsPausedAsync(cancellation))
        {
            return;
        }

        var all = await connectors.ListAsync(cancellation);
        _hasNone = all is [];
        foreach (var connector in all)
        {
            if (connector.Pull.NeedsTraining
                && (await connectors.ReadActivityAsync(connector.Id, cancellation)).Pending == 0)
            {
                await listing.InferAsync(cancellation);
                await history.FinishAndTrainAsync(cancellation);
                await connectors.SavePullAsync(connector, connector.Pull with { NeedsTraining = false }, cancellation);
                Wake();
            }
            else if (connector is { CanPull: true, Settings.Paused: false }
                && connector.Pull.NextAt <= clock.GetUtcNow()
                && (await connectors.ReadActivityAsync(connector.Id, cancellation)).Pending < MaxPending)
            {
                var pull = await PullPageAsync(connector, cancellation);
                await connectors.SavePullAsync(connector, pull, cancellation);
                if (pull.Error is not null && pull.Error != connector.Pull.Error)
                {
                    LogStopped(connector.Id, pull.Error);
                }

                Wake();
            }
        }
    }

    private async Task<PullState> PullPageAsync(Connector connector, CancellationToken cancellation)
    {
        var (protocol, pull) = (connector.Protocol, connector.Pull);
        pull = pull.Requests.Count == 0 ? pull.Begin(protocol, clock.GetUtcNow()) : pull;
        var request = pull.Requests[0];
        try
        {
            var api = new VendorApi(client, connector, cancellation);
            if (request == AccessStep.Request)
            {
                return await AccessStep.RunAsync(api, pull, clock.GetUtcNow());
            }

            var page = await (request.IsComparison ? comparison.RunAsync(api, request, pull)
                : CustomerSteps.Handles(request, pull.Range!) ? customers.RunAsync(api, request, pull.Range!)
                : protocol.ReadAsync(api, request, pull.Range!));

            // History is processed even if it has been delivered before.
            var source = pull.IsHistory || request.IsComparison ? Sources.History : Sources.Pull;
            await deliveries.AddAsync(connector, source, page.Items, cancellation);
            processing.Notify();
            return Advance(pull, page);
        }
        catch (Exception error) when (VendorErrors.IsExpected(error))
        {
            var text = VendorErrors.Describe(connector, request.List, error);
            pull = request == AccessStep.Request ? pull with { Access = [] } : pull;
            return HandleError(pull, (error as VendorException)?.Response, text);
        }
    }

    private PullState HandleError(PullState pull, ApiResponse? response, string error)
    {
        var (request, now) = (pull.Requests[0], clock.GetUtcNow());
        var retryAfter = response?.GetRetryAfter(now);
        return response?.Status switch
        {
            429 => pull.Fail(pull.Failures < 5 ? null : error, now, retryAfter),
            _ when request.IsComparison => Advance(
                pull with { Requests = [request] }, new([], []) { Warning = $"The comparison failed. {error}" }),
            200 or 400 or 404 or 500 when request.Id is not null => pull.Failures < MaxSingleFailures
                ? pull.Fail(error, now)
                : Advance(pull, new([], []) { Warning = $"One of the {request.List} was skipped. {error}" }),
            400 when request is { IsRequired: false, IsRestarted: false, Cursor: not null } =>
                Advance(pull, new([], [request with { Cursor = null, IsRestarted = true }])),
            400 or 403 or 404 when !request.IsRequired => Advance(pull, new([], []) { Warning = error }),

            // A cursor may have expired, so the next attempt starts from the checkpoint.
            400 => pull.Fail(error, now, options.Value.Connectors.PullInterval) with { Requests = [] },
            _ => pull.Fail(error, now, retryAfter),
        };
    }

    private PullState Advance(PullState pull, PulledPage page) =>
        pull.Advance(page, clock.GetUtcNow(), options.Value.Connectors.PullInterval);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The pull of connector {Connector} has stopped: {Error}")]
    private partial void LogStopped(string connector, string error);
}

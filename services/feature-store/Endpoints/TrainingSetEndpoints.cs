using System.Runtime.CompilerServices;
using Ecom.FeatureStore.Storage;
using Ecom.Features;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Keys;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.FeatureStore.Endpoints;

/// <summary>
/// Point-in-time training sets: features as they were before each instant, labels from what followed.
/// </summary>
internal static class TrainingSetEndpoints
{
    public static void MapTrainingSets(this IEndpointRouteBuilder app) =>
        app.MapPost("/v1/training-sets", CreateTrainingSet)
            .WithBodyLimit(BodyLimits.Bulk)
            .WithName(nameof(CreateTrainingSet))
            .WithSummary("Features at past instants, oldest first, one JSON object per line.")
            .Produces<TrainingRow>(contentType: "application/x-ndjson")
            .RequireScope(Scopes.Ops);

    private static async Task<Results<NdjsonResult<TrainingRow>, ValidationProblem>> CreateTrainingSet(
        TrainingSetAsked asked,
        FeatureSet set,
        EventHistory history,
        TrainingLabels labels,
        ObjectionStore objections,
        IOptions<FeatureStoreOptions> options,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (EntityQuery.Kind(asked.Entity ?? string.Empty) is not { } kind)
        {
            return EntityQuery.UnknownKind(asked.Entity ?? string.Empty);
        }

        var (features, unknown) = EntityQuery.Features(set, kind, asked.Features);
        if (unknown.Count > 0)
        {
            return EntityQuery.UnknownFeatures(unknown);
        }

        if (CheckRows(asked, options.Value.MaxTrainingRows) is { } problem)
        {
            return problem;
        }

        var rows = asked.Rows ?? [.. (await history.EntitiesAsync(kind, asked.At!.Value, cancellation))
            .Select(id => new RowAsked { Id = id, At = asked.At.Value })];
        var excluded = await objections.ReadExcludedAsync(kind, cancellation);
        return new NdjsonResult<TrainingRow>(
            RowsAsync(kind, set, features, rows, asked.Labels ?? [], history, labels, clock.GetUtcNow(), cancellation)
                .Where(row => !excluded.Contains(row.Id)));
    }

    private static ValidationProblem? CheckRows(TrainingSetAsked asked, int most)
    {
        if (asked.Rows is null == asked.At is null)
        {
            return EntityQuery.Problem("rows", "Give either rows, or 'at' for every entity known at that instant.");
        }

        if (asked.Rows is { } rows && (rows.Count > most || rows.Any(row => string.IsNullOrEmpty(row.Id))))
        {
            return EntityQuery.Problem("rows", $"At most {most} rows, each with an id.");
        }

        return asked.Labels?.Any(label => label.Events is not { Count: > 0 } || label.Window <= TimeSpan.Zero) == true
            ? EntityQuery.Problem("labels", "Each label needs events and a window, for example \"30.00:00:00\".")
            : null;
    }

    private static async IAsyncEnumerable<TrainingRow> RowsAsync(
        EntityKind kind,
        FeatureSet set,
        IReadOnlyList<Feature> features,
        IReadOnlyList<RowAsked> rows,
        IReadOnlyList<LabelAsked> labels,
        EventHistory history,
        TrainingLabels labelled,
        DateTimeOffset now,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        if (rows.Count == 0)
        {
            yield break;
        }

        var found = await LabelsAsync(kind, rows, labels, labelled, cancellation);
        var kinds = features.SelectMany(feature => feature.Definition.Events)
            .Append(ShopEventKind.CustomerIdentified).Distinct();
        // Nothing older can reach a window: the longest, the whole tile that it begins in, and a day to spare.
        var from = rows.Min(row => row.At) - Tiles.LongestWindow - TimeSpan.FromDays(2);
        var events = history.EventsAsync(kinds, from, rows.Max(row => row.At), cancellation);
        var requests = rows.Select(row => new ReplayRequest(new EntityKey(kind, row.Id), row.At)).ToArray();
        var names = features.Select(feature => feature.Name).ToHashSet();
        await foreach (var row in new FeatureReplay(set).RunAsync(events, requests, names, cancellation))
        {
            yield return new TrainingRow
            {
                Row = row.Index,
                Id = row.Request.Entity.Id,
                At = row.Request.At,
                Label = rows[row.Index].Label,
                Labels = labels.Index().ToDictionary(pair => pair.Item.Name, pair => found[pair.Index][row.Index]),
                Unfinished = UnfinishedAt(row.Request.At, labels, now),
                Features = row.Values.ToDictionary(
                    value => value.Name, object? (value) => value.Number is { } number ? number : value.Text),
            };
        }
    }

    private static string[]? UnfinishedAt(DateTimeOffset at, IReadOnlyList<LabelAsked> labels, DateTimeOffset now)
    {
        var unfinished = labels
            .Where(label => at + label.Window > (label.KnownBefore < now ? label.KnownBefore : now))
            .Select(label => label.Name).ToArray();
        return unfinished.Length > 0 ? unfinished : null;
    }

    private static async Task<List<double[]>> LabelsAsync(
        EntityKind kind,
        IReadOnlyList<RowAsked> rows,
        IReadOnlyList<LabelAsked> labels,
        TrainingLabels labelled,
        CancellationToken cancellation)
    {
        string[] ids = [.. rows.Select(row => row.Id)];
        DateTimeOffset[] instants = [.. rows.Select(row => row.At)];
        var found = new List<double[]>();
        foreach (var label in labels)
        {
            var read = await labelled.ReadAsync(
                kind, ids, instants, label.Events, label.Window, label.KnownBefore, cancellation);
            found.Add([.. read.Select(each => (double)(label.Sum ? each.Sum : each.Count))]);
        }

        return found;
    }
}

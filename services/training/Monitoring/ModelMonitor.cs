using Ecom.Contracts.Models;
using Ecom.Training.Data;
using Ecom.Training.Drift;
using Ecom.Training.Models;
using Ecom.Training.Products;
using Ecom.Training.Tasks;

namespace Ecom.Training.Monitoring;

/// <summary>Measures and stores the drift and the live quality of a model.</summary>
internal sealed class ModelMonitor(
    ModelStore registry,
    ArtefactStore artefacts,
    CatalogueStore catalogue,
    DriftStore checks,
    IHttpClientFactory clients,
    TimeProvider clock)
{
    /// <summary>How far a population stability index must exceed what chance explains.</summary>
    public const double MinDrift = 0.1;

    private const int PastWeeks = 12;

    /// <param name="model">The model.</param>
    /// <param name="withQuality">Whether to measure live quality, which reads the whole history.</param>
    /// <param name="cancellation">Cancels the check.</param>
    /// <returns>Null if the model has no champion.</returns>
    public async Task<DriftResult?> CheckAsync(string model, bool withQuality, CancellationToken cancellation)
    {
        var champion = await registry.FindChampionAsync(model, cancellation);
        if (champion is null && model != DriftFeed.Demand)
        {
            return null;
        }

        var now = clock.GetUtcNow();
        var result = model == FraudDrift.Model
            ? await FraudDrift.ReadAsync(clients.CreateClient(DataFeed.Payments.Service), now, cancellation)
            : await MeasureDriftAsync(model, champion, now, cancellation);
        ModelOutcomesMeasured? quality = null;
        try
        {
            if (withQuality && champion is not null && LiveQuality.Covers(model))
            {
                quality = await MeasureQualityAsync(champion, cancellation);
            }
        }
        finally
        {
            // The drift counts even if the quality cannot be measured.
            await checks.AddAsync(model, result, quality, cancellation);
        }

        return result;
    }

    private async Task<DriftResult> MeasureDriftAsync(
        string model, VersionRow? champion, DateTimeOffset now, CancellationToken cancellation)
    {
        var feed = new DriftFeed(
            clients.CreateClient(DataFeed.Orders.Service), await catalogue.ListAsync(cancellation));
        var measurement = new DriftMeasurement(
            (from, to) => feed.ReadAsync(model, from, to, cancellation), MinDrift);
        await AddWeeksAsync(model, measurement, now, cancellation);
        if (champion is null)
        {
            return await measurement.CompareAsync(now - DriftMeasurement.Week, now);
        }

        // A change that the champion has learnt must not be reported again, so the data before it is left out.
        var trainedTo = champion.ReadDataSet().To.ToUniversalTime();
        var changedAt = await checks.FindLastChangeAsync(model, champion.Version, trainedTo, cancellation);
        var result = await measurement.CheckAsync(trainedTo, now, changedAt);
        return result with { Version = champion.Version };
    }

    // Weeks with too little data are not stored, because an import may still fill them.
    private async Task AddWeeksAsync(
        string model, DriftMeasurement measurement, DateTimeOffset now, CancellationToken cancellation)
    {
        var monday = new DateTimeOffset(now.UtcDateTime.Date).AddDays(-(((int)now.DayOfWeek + 6) % 7));
        var stored = await checks.ListAsync(model, isWeekly: true, 0, 1, cancellation);
        var ends = Enumerable.Range(1 - PastWeeks, PastWeeks).Select(week => monday + (week * DriftMeasurement.Week));
        foreach (var end in ends.Where(end => stored.Count == 0 || end > stored[0].To))
        {
            if (await measurement.CompareAsync(end - DriftMeasurement.Week, end) is { Features.Count: > 0 } week)
            {
                await checks.AddWeekAsync(model, week, cancellation);
            }
        }
    }

    private async Task<ModelOutcomesMeasured?> MeasureQualityAsync(VersionRow champion, CancellationToken cancellation)
    {
        await using var artefact = await artefacts.OpenAsync(champion, cancellation)
            ?? throw new TrainingException("The champion's artefact is missing or damaged. Train the model again.");
        var source = new DataSource(clients.CreateClient(DataFeed.Orders.Service), DataFeed.Orders);
        var quality = new LiveQuality(champion.Model, champion.Version, champion.ReadDataSet().To, source)
        {
            Groups = new ProductGroups(await catalogue.ListAsync(cancellation)),
        };
        return await quality.MeasureAsync(artefact, cancellation);
    }
}

using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Endpoints;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Settings;
using Ecom.Recommendation.Storage;

namespace Ecom.Recommendation.Placements;

/// <summary>
/// Warms up the service by previewing every placement for a customer and publishing a dummy response that is rolled
/// back, so that the code is compiled before the first real request.
/// </summary>
internal static class Rehearsal
{
    private const string MadeUp = "warm up";

    public static async Task RunAsync(IServiceProvider services, CancellationToken cancellation)
    {
        var visitor = await services.GetRequiredService<VisitorStore>().FindLastAsync(cancellation);
        var settings = services.GetRequiredService<CurrentSettings>().Now;
        var query = new RecommendationQuery
        {
            CustomerId = visitor is null ? null : Visitor.IdsOf([visitor]).Customers.FirstOrDefault(),
            ProductId = services.GetRequiredService<PopularLists>().Popular.FirstOrDefault().Product?.Id,
            Preview = true,
        };
        foreach (var placement in settings.Placements.Keys)
        {
            if ((query with { Placement = placement }).Check(settings, int.MaxValue, out _) is { } request)
            {
                await services.GetRequiredService<Recommendations>().AnswerAsync(request);
            }
        }

        // Uses a separate store, because the service's own may already be publishing real responses.
        await ActivatorUtilities.CreateInstance<AnswerStore>(services)
            .RehearseAsync([AnswerAt(services.GetRequiredService<TimeProvider>().GetUtcNow())], cancellation);
    }

    private static ServedAnswer AnswerAt(DateTimeOffset now)
    {
        var id = new AnswerId
        {
            Placement = MadeUp,
            ModelVersion = 0,
            Experiment = int.MaxValue,
            Arm = 0,
            Unit = 0,
            ServedAt = now,
        };
        return new ServedAnswer
        {
            Message = new ServedRecommendation
            {
                RecommendationId = id.Write(),
                Placement = MadeUp,
                CustomerId = MadeUp,
                ProductIds = [MadeUp],
                Source = MadeUp,
                ServedAt = now,
            },
            Id = id,
            AnonymousId = null,
            Degraded = false,
            Elapsed = TimeSpan.Zero,
            Candidates = [MadeUp],
            Sources = [MadeUp],
        };
    }
}

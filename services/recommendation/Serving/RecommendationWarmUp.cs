using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Settings;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Warms up the service by previewing every placement for a customer and publishing a dummy response that is rolled
/// back, so that the code is compiled before the first real request.
/// </summary>
internal static class RecommendationWarmUp
{
    private const string Dummy = "warm up";

    public static async Task RunAsync(IServiceProvider services, CancellationToken cancellation)
    {
        var visitor = await services.GetRequiredService<VisitorStore>().FindLastAsync(cancellation);
        var settings = services.GetRequiredService<CurrentSettings>().Now;
        var query = new RecommendationQuery
        {
            CustomerId = visitor is null ? null : Visitor.SplitIds([visitor]).Customers.FirstOrDefault(),
            ProductId = services.GetRequiredService<PopularLists>().Popular.FirstOrDefault().Product?.Id,
            Preview = true,
        };
        foreach (var placement in settings.Placements.Keys)
        {
            if ((query with { Placement = placement }).Validate(settings, int.MaxValue, out _) is { } request)
            {
                await services.GetRequiredService<Recommendations>().RecommendAsync(request);
            }
        }

        // Uses a separate store, because the service's own may already be publishing real responses.
        await ActivatorUtilities.CreateInstance<ResponseStore>(services)
            .WarmUpAsync([CreateResponse(services.GetRequiredService<TimeProvider>().GetUtcNow())], cancellation);
    }

    private static ServedResponse CreateResponse(DateTimeOffset now)
    {
        var id = new ResponseId
        {
            Placement = Dummy,
            ModelVersion = 0,
            Experiment = int.MaxValue,
            Arm = 0,
            Unit = 0,
            ServedAt = now,
        };
        return new ServedResponse
        {
            Message = new ServedRecommendation
            {
                RecommendationId = id.Write(),
                Placement = Dummy,
                CustomerId = Dummy,
                ProductIds = [Dummy],
                Source = Dummy,
                ServedAt = now,
            },
            Id = id,
            AnonymousId = null,
            Degraded = false,
            Elapsed = TimeSpan.Zero,
            Candidates = [Dummy],
            Sources = [Dummy],
        };
    }
}

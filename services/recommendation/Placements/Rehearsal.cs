using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Endpoints;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Settings;
using Ecom.Recommendation.Storage;

namespace Ecom.Recommendation.Placements;

/// <summary>
/// Previews every placement for a customer and announces a made-up answer without keeping it, so that the first real
/// requests find that code compiled.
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

        // A store of its own, since the service's may be announcing real answers already.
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

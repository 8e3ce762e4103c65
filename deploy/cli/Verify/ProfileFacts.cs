using Ecom.Cli.Demo;

namespace Ecom.Cli.Verify;

/// <summary>Compares customer profiles with the log.</summary>
internal sealed class ProfileFacts(SystemClient client, ShopTruth truth, Comparison comparison)
{
    private const int RequestsAtOnce = 8;

    public Task CompareAsync(Selection asked, CancellationToken cancellation) => Parallel.ForEachAsync(
        asked.Customers,
        new ParallelOptions { MaxDegreeOfParallelism = RequestsAtOnce, CancellationToken = cancellation },
        async (id, token) =>
        {
            var path = $"/v1/customers/{Uri.EscapeDataString(id)}/profile";
            var profile = await client.GetAsync("profiling", path, token);
            var deeds = truth.InProfile(id).Where(truth.Stands).ToLookup(deed => deed.Kind);
            Compare("views", deeds[DeedKind.View].Count());
            Compare("carts", deeds[DeedKind.Cart].Count());
            Compare("orders", deeds[DeedKind.Order].Count());
            Compare("spent", deeds[DeedKind.Order].Sum(order => order.Amount));
            Compare("refunded", deeds[DeedKind.Refund].Sum(refund => refund.Amount));

            var visits = deeds[DeedKind.View].Concat(deeds[DeedKind.Cart]).Concat(deeds[DeedKind.Visit]).ToArray();
            comparison.Add(
                "profiling",
                Subject.Customer,
                id,
                "last visit (ms since 1970)",
                visits.Length == 0 ? null : visits.Max(visit => visit.AtMs),
                profile?["lastSeenAt"]?.GetValue<DateTimeOffset>().ToUnixTimeMilliseconds());

            // A customer without any data has no profile.
            void Compare(string fact, double log) => comparison.Add(
                "profiling", Subject.Customer, id, fact, log, profile is null ? 0 : profile[fact]?.GetValue<double>());
        });
}

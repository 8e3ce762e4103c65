using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Sheets;
using Ecom.Shops;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports corrections from a file with one correction per line.</summary>
internal sealed class CorrectionFile(
    PlanFile file, CorrectionStore corrections, SalesStore sales, BundleStore bundles, Shop shop, TimeProvider clock)
{
    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The person or API key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task SaveAsync(string by, CancellationToken cancellation)
    {
        var sent = file.ReadUnique(line => (Id: line.RequiredText("productId"), Correction: new CorrectionRequest
        {
            Factor = line.RequiredFactor("factor"),
            FirstDay = line.RequiredDay("firstDay"),
            LastDay = line.RequiredDay("lastDay"),
            Reason = line.RequiredText("reason"),
        }), one => GetKey(one.Id, one.Correction)).ToArray();
        string[] products = [.. sent.Select(one => one.Value.Id).Distinct()];
        var known = await corrections.ReadAsync(products, DateOnly.MinValue, cancellation);
        var unknown = await sales.FindUnknownAsync(products, cancellation);
        if (await bundles.FindWarningAsync(products, cancellation) is { } warning)
        {
            file.Warn(warning);
        }

        var now = clock.GetUtcNow();
        foreach (var (line, (id, correction)) in sent)
        {
            var same = known[id].FirstOrDefault(
                one => one.FirstDay == correction.FirstDay && one.LastDay == correction.LastDay);
            if (same?.Factor == correction.Factor && same.Reason == correction.Reason)
            {
                file.Saved(line, GetKey(id, correction), correction, correction);
                continue;
            }

            if (correction.Validate(id, unknown, shop.GetDay(now)) is var (field, problem))
            {
                file.Reject(line, field, problem);
            }
            else if (!await corrections.SaveAsync(
                correction.ToCorrection(same?.CorrectionId ?? Guid.CreateVersion7(), id, by, now),
                cancellation))
            {
                file.Reject(line, "firstDay", CorrectionRequests.Overlap);
            }
            else
            {
                file.Saved(line, GetKey(id, correction), same, correction);
            }
        }
    }

    private static string GetKey(string productId, CorrectionRequest correction) =>
        $"{productId} from {correction.FirstDay:yyyy-MM-dd} to {correction.LastDay:yyyy-MM-dd}";
}

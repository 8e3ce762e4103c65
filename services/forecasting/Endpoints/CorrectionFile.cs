using Ecom.Forecasting.PlanFiles;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults;

namespace Ecom.Forecasting.Endpoints;

/// <summary>Imports corrections from a file with one correction per line.</summary>
internal sealed class CorrectionFile(
    PlanFile file, CorrectionStore corrections, SalesStore sales, Shop shop, TimeProvider clock)
{
    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The client name of the API key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task SaveAsync(string by, CancellationToken cancellation)
    {
        var sent = file.Read(line => (Id: line.NeededText("productId"), Correction: new CorrectionRequest
        {
            Factor = line.NeededFactor("factor"),
            FirstDay = line.NeededDay("firstDay"),
            LastDay = line.NeededDay("lastDay"),
            Reason = line.NeededText("reason"),
        })).ToArray();
        string[] products = [.. sent.Select(one => one.Value.Id).Distinct()];
        var known = await corrections.ReadAsync(products, DateOnly.MinValue, cancellation);
        var unknown = await sales.FindUnknownAsync(products, cancellation);
        var now = clock.GetUtcNow();
        foreach (var (line, (id, correction)) in sent)
        {
            var same = known[id].FirstOrDefault(
                one => one.FirstDay == correction.FirstDay && one.LastDay == correction.LastDay);
            if (same?.Factor == correction.Factor && same.Reason == correction.Reason)
            {
                continue;
            }

            if (correction.ProblemOf(id, unknown, shop.DayOf(now)) is var (field, problem))
            {
                file.Refuse(line, field, problem);
            }
            else if (!await corrections.SaveAsync(
                correction.As(same?.CorrectionId ?? Guid.CreateVersion7(), id, by, now),
                cancellation))
            {
                file.Refuse(line, "firstDay", CorrectionRequest.Overlap);
            }
        }
    }
}

using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sheets;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports promotions from a file. Each has one line, or one line per product.</summary>
internal sealed class PromotionFile(PlanFile file, PromotionStore promotions, BundleStore bundles)
{
    public static string[] Required { get; } = ["discount", "firstDay", "lastDay"];

    public static string[] Optional { get; } = ["id", "name", "category", "products"];

    /// <summary>Saves the valid promotions and rejects the others.</summary>
    /// <param name="by">The person or API key.</param>
    /// <param name="at">The time of the change.</param>
    /// <param name="cancellation">Cancels the import between two promotions.</param>
    public async Task SaveAsync(string by, DateTimeOffset at, CancellationToken cancellation)
    {
        var known = (await promotions.ReadAsync(null, null, 0, int.MaxValue, cancellation))
            .ToDictionary(one => one.PromotionId);
        var left = file.Read(ParseLine).GroupBy(one => one.Value.Id).Select(Merge).ToList();
        string[] products = [.. left.SelectMany(entry => entry.Request.Products ?? [])];
        if (await bundles.FindWarningAsync(products, cancellation) is { } warning)
        {
            file.Warn(warning);
        }

        // A promotion may need days that another one in the file frees, so rejected ones are retried.
        for (var before = left.Count + 1; left.Count > 0 && left.Count < before;)
        {
            before = left.Count;
            var rejected = new List<Entry>();
            foreach (var entry in left)
            {
                var sent = entry.Request.ToPromotion(entry.Id, by, at);
                if (await promotions.SaveAsync(sent, cancellation) is { } why)
                {
                    rejected.Add(entry with { Problem = why });
                    continue;
                }

                file.Saved(entry.Lines[0], entry.Id, known.GetValueOrDefault(entry.Id), sent);
                if (sent is { Category: null, Products: null })
                {
                    file.Warn($"\"{entry.Id}\" names no category or products, so it applies to the whole shop.");
                }
            }

            left = rejected;
        }

        foreach (var entry in left)
        {
            entry.Lines.ForEach(line =>
                file.Reject(line, entry.Request.Category is null ? "products" : "category", entry.Problem!));
        }

        file.WarnOfMoved(known.Values.Select(one => (one.PromotionId, one.Name, one.FirstDay)));
    }

    private static (string Id, PromotionRequest Promotion) ParseLine(PlanLine line)
    {
        var sent = new PromotionRequest
        {
            Name = line.Text("name"),
            Discount = line.RequiredShare("discount"),
            FirstDay = line.RequiredDay("firstDay"),
            LastDay = line.RequiredDay("lastDay"),
            Category = line.Text("category"),
            Products = line.Items("products"),
        };
        var id = line.GetId(sent.FirstDay);
        return sent.Validate(id) is var (field, problem) ? throw new InvalidFieldException(field, problem) : (id, sent);
    }

    private Entry Merge(IGrouping<string, (PlanLine Line, (string Id, PromotionRequest Promotion) Value)> lines)
    {
        var first = lines.First().Value.Promotion;
        var matching = lines.ToLookup(one =>
            one.Value.Promotion with { Products = null } == first with { Products = null }
                && one.Value.Promotion.Products is null == first.Products is null);
        foreach (var (line, _) in matching[false])
        {
            file.Reject(
                line, "id", $"Line {lines.First().Line.Number} for \"{lines.Key}\" differs and is used instead.");
        }

        return new Entry(lines.Key, [.. matching[true].Select(one => one.Line)], first with
        {
            Products = first.Products is null ? null
                : [.. matching[true].SelectMany(one => one.Value.Promotion.Products!)],
        });
    }

    private sealed record Entry(string Id, List<PlanLine> Lines, PromotionRequest Request, string? Problem = null);
}

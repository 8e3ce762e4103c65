using Ecom.Forecasting.Endpoints;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.PlanFiles;

/// <summary>Imports promotions from a file. Each has one line, or one line per product.</summary>
internal sealed class PromotionFile(PlanFile file, PromotionStore promotions)
{
    public static string[] Needed { get; } = ["discount", "firstDay", "lastDay"];

    public static string[] Others { get; } = ["id", "name", "category", "products"];

    /// <summary>Saves the valid promotions and rejects the others.</summary>
    /// <param name="by">The client name of the API key.</param>
    /// <param name="at">The time of the change.</param>
    /// <param name="cancellation">Cancels the import between two promotions.</param>
    public async Task SaveAsync(string by, DateTimeOffset at, CancellationToken cancellation)
    {
        var left = file.Read(Of).GroupBy(one => one.Value.Id).Select(Together).ToList();

        // A promotion may need days that another one in the file frees, so rejected ones are retried.
        for (var before = left.Count + 1; left.Count > 0 && left.Count < before;)
        {
            before = left.Count;
            var refused = new List<Entry>();
            foreach (var entry in left)
            {
                var why = await promotions.SaveAsync(entry.Request.As(entry.Id, by, at), cancellation);
                if (why is not null)
                {
                    refused.Add(entry with { Problem = why });
                }
            }

            left = refused;
        }

        foreach (var entry in left)
        {
            entry.Lines.ForEach(line =>
                file.Refuse(line, entry.Request.Category is null ? "products" : "category", entry.Problem!));
        }
    }

    private static (string Id, PromotionRequest Promotion) Of(PlanLine line)
    {
        var sent = new PromotionRequest
        {
            Name = line.Text("name"),
            Discount = line.NeededShare("discount"),
            FirstDay = line.NeededDay("firstDay"),
            LastDay = line.NeededDay("lastDay"),
            Category = line.Text("category"),
            Products = line.Items("products"),
        };
        var id = line.IdFor(sent.FirstDay);
        return sent.ProblemOf(id) is var (field, problem) ? throw new WrongFieldException(field, problem) : (id, sent);
    }

    private Entry Together(IGrouping<string, (PlanLine Line, (string Id, PromotionRequest Promotion) Value)> lines)
    {
        var first = lines.First().Value.Promotion;
        var alike = lines.ToLookup(one =>
            one.Value.Promotion with { Products = null } == first with { Products = null }
                && one.Value.Promotion.Products is null == first.Products is null);
        foreach (var (line, _) in alike[false])
        {
            file.Refuse(line, "id", $"Another line for \"{lines.Key}\" differs and is used instead.");
        }

        return new Entry(lines.Key, [.. alike[true].Select(one => one.Line)], first with
        {
            Products = first.Products is null ? null
                : [.. alike[true].SelectMany(one => one.Value.Promotion.Products!)],
        });
    }

    private sealed record Entry(string Id, List<PlanLine> Lines, PromotionRequest Request, string? Problem = null);
}

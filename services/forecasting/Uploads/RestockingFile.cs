using Ecom.Forecasting.Sheets;
using Ecom.Forecasting.Suppliers;
using Ecom.Import.Mappings;

namespace Ecom.Forecasting.Uploads;

/// <summary>Imports from a file whether products and groups are bought again.</summary>
internal sealed class RestockingFile(PlanFile file, RestockingStore restocking)
{
    /// <summary>Saves the valid lines and rejects the others.</summary>
    /// <param name="by">The person or API key.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task SaveAsync(string by, CancellationToken cancellation)
    {
        var lines = file.ReadUnique(Parse, one => one.Id).ToArray();
        var choices = lines.Select(one => one.Value).ToDictionary();
        (await restocking.FindUnknownAsync([.. choices.Keys], cancellation)).ForEach(id => choices.Remove(id));
        var changed = await restocking.SaveAsync(choices, by, cancellation);
        foreach (var (line, (id, restocked)) in lines)
        {
            if (choices.ContainsKey(id))
            {
                file.Saved(line, id, changed.Contains(id) ? !restocked : restocked, restocked);
            }
            else
            {
                file.Reject(line, "productId", RestockingStore.Unknown);
            }
        }
    }

    private static (string Id, bool Restocked) Parse(PlanLine line) => (
        line.RequiredText("productId"),
        RecordValues.ParseFlag(line.RequiredText("restocked"))
            ?? throw new InvalidFieldException("restocked", "Write yes or no."));
}

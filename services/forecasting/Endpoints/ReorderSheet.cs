using System.Globalization;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Endpoints;

/// <summary>Exports reorder proposals as CSV.</summary>
internal static class ReorderSheet
{
    public static FileContentHttpResult Of(IReadOnlyList<ReorderProposal> rows) => CsvFile.Of(
        "reorder-proposals",
        rows,
        ("supplier", row => row.Supplier),
        ("product", row => row.ProductId),
        ("name", row => row.Name),
        ("quantity", row => row.OrderedQuantity ?? row.Quantity),
        ("state", row => row.State),
        ("stock", row => row.Stock),
        ("underWay", row => row.UnderWay),
        ("reorderPoint", row => row.ReorderPoint),
        ("leadTimeDays", row => row.LeadTimeDays),
        ("expectedAt", row => row.ExpectedAt?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)),
        ("received", row => row.ReceivedQuantity),
        ("id", row => row.ProposalId.ToString()),
        ("reason", row => row.Reason),
        ("unitCostMinorUnits", row => row.UnitCost),
        ("valueMinorUnits", row => row.Value));
}

using System.Globalization;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Exports reorder proposals as CSV.</summary>
internal static class ReorderSheet
{
    public static FileContentHttpResult Create(IReadOnlyList<ReorderProposal> rows) => CsvFile.Create(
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
        ("valueMinorUnits", row => row.Value),
        ("backOrders", row => row.BackOrders),
        ("runsOutOn", row => row.RunsOutOn?.ToString("O", CultureInfo.InvariantCulture)),
        ("orderBy", row => row.OrderBy?.ToString("O", CultureInfo.InvariantCulture)),
        ("group", row => row.Group),
        ("groupName", row => row.GroupName),
        ("variant", row => row.Variant),
        ("sold56Days", row => row.Sold56Days),
        ("sold365Days", row => row.Sold365Days));
}

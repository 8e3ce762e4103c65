using Ecom.Api.Forecasting;

namespace Ecom.Console.Stock;

/// <summary>A row of the reorder list: one proposal, or a style with the proposals of its variants.</summary>
/// <param name="Id">The id of the product or of the style's group.</param>
/// <param name="Name">Its name.</param>
/// <param name="Proposals">The proposals that the row adds up.</param>
/// <param name="Variants">The rows below a style.</param>
internal sealed record ReorderRow(string Id, string Name, ReorderProposal[] Proposals, ReorderRow[] Variants)
{
    /// <summary>The proposal, or null for a style.</summary>
    public ReorderProposal? Proposal => Variants is [] ? Proposals[0] : null;

    /// <summary>Returns a row for each style, and for each product that belongs to none.</summary>
    public static ReorderRow[] Group(IEnumerable<ReorderProposal> proposals) =>
    [
        .. from proposal in proposals.DistinctBy(one => one.ProposalId)
           group proposal by (proposal.Group, proposal.Group is null ? proposal.ProductId : null) into same
           let name = same.Max(one => one.GroupName)
           let row = same.Key.Group is { } id ? new(id, name ?? id, [.. same], SortBySize(same)) : Create(same.First())
           orderby row.Name, row.Id
           select row,
    ];

    public long Sum(Func<ReorderProposal, int> units) => Proposals.Sum(one => (long)units(one));

    /// <summary>Adds up the known amounts, and returns null if there are none.</summary>
    public double? SumKnown(Func<ReorderProposal, double?> amount) =>
        Proposals.Any(one => amount(one) is not null) ? Proposals.Sum(amount) : null;

    private static ReorderRow Create(ReorderProposal one) => new(one.ProductId, one.Name ?? one.ProductId, [one], []);

    // Each colour's sizes stand together, small ones first.
    private static ReorderRow[] SortBySize(IEnumerable<ReorderProposal> variants) =>
    [
        .. from variant in variants
           let values = (variant.Variant ?? "").Split(" / ")
           let sizes = values.Select(GroupResponse.GetRank).Where(rank => rank >= 0).ToArray()
           orderby string.Concat(values.Where(value => GroupResponse.GetRank(value) < 0)),
               sizes.FirstOrDefault(), sizes.LastOrDefault(), variant.Name
           select Create(variant),
    ];
}

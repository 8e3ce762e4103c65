namespace Ecom.Recommendation.Products;

/// <summary>What a variant takes from the products above it.</summary>
/// <param name="OuterIds">The ids above its own parent, nearest first.</param>
/// <param name="From">Their latest start of availability, or null.</param>
/// <param name="Until">Their earliest end of availability, or null.</param>
/// <param name="AreListed">Whether shoppers can find all of them.</param>
internal sealed record Ancestry(string[] OuterIds, DateTimeOffset? From, DateTimeOffset? Until, bool AreListed)
{
    private const int MaxDepth = 8;

    /// <summary>Returns the ancestry of a parent's variants, or null if there is nothing to take.</summary>
    public static Ancestry? Find(string? parentId, Catalogue catalogue)
    {
        // A parent that names itself as its group is one of the variants, so its dates are only its own.
        var parents = new List<CatalogueProduct>();
        while (parentId is not null && parents.Count < MaxDepth
            && catalogue.Find(parentId) is { IsSent: true, Facts.Master: { } parent } && parent.GroupId != parentId)
        {
            parents.Add(parent);
            parentId = parent.GroupId;
        }

        var ancestry = new Ancestry(
            [.. parents.Select(one => one.GroupId).OfType<string>()],
            parents.Max(one => one.AvailableFrom),
            parents.Min(one => one.AvailableUntil),
            parents.TrueForAll(one => one.Listed));
        return ancestry is ([], null, null, true) ? null : ancestry;
    }
}

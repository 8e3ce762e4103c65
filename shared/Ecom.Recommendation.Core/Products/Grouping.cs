namespace Ecom.Recommendation.Products;

/// <summary>Links variants with their parents.</summary>
internal static class Grouping
{
    /// <summary>Rebuilds the groups that the changed products were or are in.</summary>
    /// <returns>All members of those groups, and whether any of them has moved.</returns>
    public static (IReadOnlyCollection<Product> Affected, bool IsRegrouped) Update(
        IEnumerable<Product> changed, Catalogue catalogue)
    {
        var affected = changed
            .SelectMany(product => new[] { product.Group, FindRoot(product, catalogue).Group }).Distinct()
            .SelectMany(group => group.Members.Append(group))
            .ToHashSet();
        SetAncestries(affected, catalogue);
        var isRegrouped = false;
        foreach (var members in affected.ToLookup(product => FindRoot(product, catalogue)))
        {
            foreach (var member in members)
            {
                isRegrouped |= member.Group != members.Key;
                member.Group = members.Key;
                members.Key.Terms |= member.IsSent ? TermBits.From(member.Facts.Master!) : 0;
            }

            SetMembers(members.Key, [.. members.Order(SortedProducts.ById)]);
        }

        foreach (var variant in affected.Where(product => product.Group != product))
        {
            variant.SetMembers([], []);
        }

        return (affected, isRegrouped);
    }

    private static void SetAncestries(HashSet<Product> products, Catalogue catalogue)
    {
        foreach (var siblings in products.Where(product => product.IsSent).GroupBy(GetParentId))
        {
            var ancestry = Ancestry.Find(siblings.Key, catalogue);
            foreach (var product in siblings.Where(one => one.Facts.Master!.Ancestry != ancestry))
            {
                product.Facts = ProductFacts.From(product.Facts.Master! with { Ancestry = ancestry });
            }
        }
    }

    private static void SetMembers(Product group, Product[] members)
    {
        // A parent's own entry usually describes the article, and stays active when all its sizes are sold out.
        var byParent = members.ToLookup(GetParentId);
        var variants = Array.FindAll(members, member => member.IsSent
            && (!byParent.Contains(member.Id) || GetParentId(member) == member.Id
                || (member.Facts.Master!.Stock > 0 && !byParent[member.Id].Any(IsActive))));
        if (members.Length == 1)
        {
            group.SetMembers([], []);
        }
        else
        {
            // Products that name each other as their group are all variants.
            group.SetMembers(members, variants.Length > 0 ? variants : members);
        }

        if (!group.IsSent)
        {
            group.Facts = variants.MinBy(one => (!IsActive(one), one.Facts.FromTicks))?.Facts.Master is { } first
                ? ProductFacts.From(
                    first with { ProductId = group.Id, Name = first.GroupName ?? first.Name, Active = false })
                : ProductFacts.Missing(group.Id);
        }
    }

    // A size can belong to a colour, and the colour to a style. In a cycle, the lowest ID is the root.
    private static Product FindRoot(Product product, Catalogue catalogue)
    {
        var path = new OrderedDictionary<string, Product>();
        while (GetParentId(product) is { } id)
        {
            if (!path.TryAdd(product.Id, product, out var start))
            {
                return path.Values.Skip(start).Min(SortedProducts.ById)!;
            }

            product = catalogue.Intern(id);
        }

        return product;
    }

    private static string? GetParentId(Product product) => product.IsSent ? product.Facts.Master!.GroupId : null;

    private static bool IsActive(Product product) => product.Facts.Master!.Active;
}

using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Products;
using Ecom.Training.Products;
using Ecom.Training.Tasks;

namespace Ecom.Training.Data;

/// <summary>Weighted, timestamped interactions in a canonical order that does not depend on how they arrived.</summary>
internal sealed record InteractionHistory
{
    /// <summary>The number of customers and anonymous visitors. Models do not need their identities.</summary>
    public required int Customers { get; init; }

    /// <summary>The index of the first customer. Lower indexes are anonymous visitors.</summary>
    public int FirstCustomer { get; init; }

    /// <summary>
    /// The product IDs in ascending order, indexed by the items of <see cref="Events"/>. Active products without
    /// interactions are included. Variants are represented by their parent.
    /// </summary>
    public required IReadOnlyList<string> Products { get; init; }

    /// <summary>The products × attributes matrix, or null if no attributes are known.</summary>
    public Interactions? Attributes { get; init; }

    /// <summary>The event kinds in ascending order, indexed by the kinds of <see cref="Events"/>.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>By ascending time, customer, product, kind, weight.</summary>
    public required IReadOnlyList<TimedInteraction> Events { get; init; }

    public required DataSet DataSet { get; init; }

    /// <summary>Reads the rows of listed products and sorts them into the canonical order.</summary>
    /// <param name="lines">The rows.</param>
    /// <param name="source">The path that they are read from.</param>
    /// <param name="historyDays">The number of days to retain before the newest row, or null for all.</param>
    /// <param name="catalogue">The product catalogue.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="TrainingException">There are no rows, or a row has an invalid weight.</exception>
    public static async Task<InteractionHistory> ReadAsync(
        IAsyncEnumerable<InteractionLine> lines,
        string source,
        int? historyDays,
        IReadOnlyList<CatalogueProduct> catalogue,
        CancellationToken cancellation)
    {
        var (customers, products, kinds) = (new IdIndex(), new IdIndex(), new IdIndex());
        var groups = new ProductGroups(catalogue);
        var merged = groups.Merge();
        var unlisted = merged.Where(product => !product.Listed).Select(product => product.ProductId).ToHashSet();
        var events = new List<TimedInteraction>();
        await foreach (var line in lines.WithCancellation(cancellation))
        {
            if (!float.IsFinite(line.Weight) || line.Weight < 0)
            {
                throw new TrainingException($"Row {events.Count + 1} of {source} has weight {line.Weight}. "
                    + "Weights must not be negative: check the feature store.");
            }

            if (groups.GetGroup(line.ProductId) is var group && !unlisted.Contains(group))
            {
                var kind = kinds.Add(EventKind.Normalise(line.Kind));
                events.Add(new(customers.Add(line.Visitor), products.Add(group), line.At, line.Weight, kind));
            }
        }

        if (events.Count == 0)
        {
            var problem = unlisted.Count > 0 ? "has no listed product" : "is empty";
            throw new TrainingException(
                $"There are no interactions yet ({source} {problem}). Import a history or send events first.");
        }

        if (historyDays is { } days)
        {
            var first = events.Max(one => one.At) - TimeSpan.FromDays(days);
            events.RemoveAll(one => one.At < first);
        }

        var active = merged.Where(product => product is { Active: true, Listed: true })
            .Select(product => products.Add(product.ProductId));
        var history = Canonical(events, customers.Ids, products, [.. active], kinds.Ids, source);
        return history with { Attributes = ContentFeatures.CreateMatrix(catalogue, history.Products) };
    }

    private static InteractionHistory Canonical(
        List<TimedInteraction> events,
        IReadOnlyList<string> customers,
        IdIndex products,
        IReadOnlyList<int> sold,
        IReadOnlyList<string> kinds,
        string source)
    {
        var (kindPlaces, kindIds) = Renumber(events.Select(one => one.Kind), kinds);
        var (customerPlaces, customerIds) = Renumber(events.Select(one => one.User), customers);
        var (productPlaces, productIds) = Renumber(
            events.Select(one => one.Item).Concat(sold), products.Ids);
        var sorted = events
            .Select(one => one with
            {
                User = customerPlaces[one.User],
                Item = productPlaces[one.Item],
                Kind = kindPlaces[one.Kind],
            })
            .ToArray();
        Array.Sort(sorted, Compare);
        return new InteractionHistory
        {
            Customers = customerIds.Length,
            FirstCustomer = customerIds.Count(id => id.StartsWith("a:", StringComparison.Ordinal)),
            Products = productIds,
            Kinds = kindIds,
            Events = sorted,
            DataSet = new DataSet
            {
                Source = source,
                Rows = sorted.Length,
                Checksum = ComputeChecksum(sorted, [.. customerIds, .. productIds, .. kindIds]),
                From = sorted[0].At,
                To = sorted[^1].At,
            },
        };
    }

    // Returns the IDs in use in ordinal order, and the new position of each old index.
    private static (int[] Places, string[] Ids) Renumber(IEnumerable<int> used, IReadOnlyList<string> ids)
    {
        var kept = used.Distinct().ToArray();
        Array.Sort(kept, (x, y) => string.CompareOrdinal(ids[x], ids[y]));
        var places = new int[ids.Count];
        for (var place = 0; place < kept.Length; place++)
        {
            places[kept[place]] = place;
        }

        return (places, Array.ConvertAll(kept, old => ids[old]));
    }

    private static int Compare(TimedInteraction x, TimedInteraction y)
    {
        var order = x.At.UtcTicks.CompareTo(y.At.UtcTicks);
        order = order != 0 ? order : x.User.CompareTo(y.User);
        order = order != 0 ? order : x.Item.CompareTo(y.Item);
        order = order != 0 ? order : x.Kind.CompareTo(y.Kind);
        return order != 0 ? order : x.Weight.CompareTo(y.Weight);
    }

    private static string ComputeChecksum(TimedInteraction[] events, string[] ids)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var id in ids)
        {
            hash.AppendData(Encoding.UTF8.GetBytes(id));
            hash.AppendData([0]);
        }

        Span<byte> row = stackalloc byte[24];
        foreach (var one in events)
        {
            BinaryPrimitives.WriteInt64LittleEndian(row, one.At.UtcTicks);
            BinaryPrimitives.WriteInt32LittleEndian(row[8..], one.User);
            BinaryPrimitives.WriteInt32LittleEndian(row[12..], one.Item);
            BinaryPrimitives.WriteSingleLittleEndian(row[16..], one.Weight);
            BinaryPrimitives.WriteInt32LittleEndian(row[20..], one.Kind);
            hash.AppendData(row);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}

/// <summary>One row of the feature store's interactions.</summary>
internal sealed record InteractionLine
{
    /// <summary>Null for an unknown visitor.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Null for a known customer.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>The visitor key. Its prefix prevents collisions between customer IDs and anonymous IDs.</summary>
    public string Visitor => CustomerId is not null ? "c:" + CustomerId : "a:" + AnonymousId;

    public required string ProductId { get; init; }

    /// <summary>The kind of event, for example "purchase".</summary>
    public required string Kind { get; init; }

    /// <summary>The non-negative weight of the event.</summary>
    public required float Weight { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset At { get; init; }
}

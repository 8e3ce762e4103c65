namespace Ecom.Algorithms.Recommendation;

/// <summary>Plain counts of the items that most often come with each item, without any correction for chance.</summary>
public sealed class PairCounts
{
    // The newest units of a bestseller are enough, and bound the time of a count.
    private const int MaxUnitsPerItem = 2_000;

    private readonly NeighbourRows _rows;

    private PairCounts(NeighbourRows rows) => _rows = rows;

    /// <summary>Counts the units, such as baskets, that two items share.</summary>
    /// <param name="units">The distinct items of each unit, oldest unit first.</param>
    /// <param name="itemCount">The number of items.</param>
    /// <param name="maxPartners">The number of partners to keep for each item.</param>
    public static PairCounts InUnits(IEnumerable<int[]> units, int itemCount, int maxPartners) => Count(
        units.Where(unit => unit.Length > 1).SelectMany(unit => unit, (unit, item) => (item, unit)),
        itemCount,
        maxPartners);

    /// <summary>Counts how often one item directly follows another.</summary>
    /// <param name="steps">The steps, oldest first.</param>
    /// <param name="itemCount">The number of items.</param>
    /// <param name="maxPartners">The number of partners to keep for each item.</param>
    public static PairCounts InSteps(IEnumerable<(int From, int To)> steps, int itemCount, int maxPartners) =>
        Count(steps.Select(step => (step.From, new[] { step.To })), itemCount, maxPartners);

    /// <summary>Restores what <see cref="Write"/> wrote.</summary>
    public static PairCounts Read(BinaryReader reader, int itemCount)
    {
        return new(NeighbourRows.Read(reader, itemCount));
    }

    /// <summary>Writes the counts.</summary>
    public void Write(BinaryWriter writer)
    {
        _rows.Write(writer);
    }

    /// <summary>Returns the partners of an item, the most frequent first.</summary>
    public ReadOnlySpan<int> GetPartners(int item) => _rows.GetItems(item);

    /// <summary>Returns the count of each of <see cref="GetPartners"/>.</summary>
    public ReadOnlySpan<float> GetCounts(int item) => _rows.GetValues(item);

    private static PairCounts Count(IEnumerable<(int Item, int[] Others)> units, int itemCount, int maxPartners)
    {
        var byItem = units.ToLookup(unit => unit.Item, unit => unit.Others);
        var (rows, counts, touched) = (new ScoredItem[itemCount][], new int[itemCount], new List<int>());
        for (var item = 0; item < itemCount; item++)
        {
            // Going back in time, so that the newer pair wins a tie.
            foreach (var unit in byItem[item].Reverse().Take(MaxUnitsPerItem))
            {
                foreach (var other in unit)
                {
                    if (other != item && counts[other]++ == 0)
                    {
                        touched.Add(other);
                    }
                }
            }

            rows[item] =
            [
                .. touched.OrderByDescending(other => counts[other]).Take(maxPartners)
                    .Select(other => new ScoredItem(other, counts[other])),
            ];
            touched.ForEach(other => counts[other] = 0);
            touched.Clear();
        }

        return new(NeighbourRows.Create(rows));
    }
}

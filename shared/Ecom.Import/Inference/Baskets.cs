using System.Text.RegularExpressions;
using Ecom.Import.Mappings;

namespace Ecom.Import.Inference;

/// <summary>Finds, by its values alone, a product column that has several lines of an order in one cell.</summary>
internal static partial class Baskets
{
    private const int MinBaskets = 3;
    private const double MinAgreement = 0.9;
    private const double MinKnown = 0.25;

    private static readonly string[] _separators = ["，", "、", "\n", "|", ";", ",", "+"];

    /// <summary>Returns whether the cells are lists such as "2× Mug, 1× Tee".</summary>
    public static bool HasCounts(SampledColumn column) => FindCounted(column, needsBasket: false) is not null;

    public static void Detect(MappingDraft draft, IReadOnlyList<MappingDraft> parts)
    {
        if (draft.Mapping.Packed is { } saved && saved.In.Names[0] != draft.Product?.Name
            && draft.IsAnswered(Targets.Product))
        {
            draft.Mapping = draft.Mapping with { Packed = null };
        }

        var mayHaveLines = !draft.IsFixed && parts.Count == 1 && draft.Lacks(Targets.Product, Targets.Name);
        var column = mayHaveLines ? draft.Unused.FirstOrDefault(HasCounts) : draft.Product;
        var packed = column is null || draft.Mapping.Packed is not null ? null
            : FindCounted(column, needsBasket: draft[Targets.Quantity] is not null) ?? FindListed(draft, column);
        if (column is null || packed is null)
        {
            return;
        }

        draft.Mapping = draft.Mapping with { Packed = packed };
        draft.Replace(Targets.Name, null);
        draft.Replace(Targets.Product, column);
        if (packed.Line is not null)
        {
            draft.Replace(Targets.Quantity, null);
        }

        draft.Notes.Add($"{column.Name} lists the products of an order in one cell.");
    }

    // Products are also called "2 x AA battery" and "Poster 30 x 40", so some forms need a cell with several lines.
    private static PackedLines? FindCounted(SampledColumn column, bool needsBasket)
    {
        var isLeading = column.Mostly(CountFirst().IsMatch);
        var between = column.Filled.SelectMany(cell => (isLeading ? NextCount() : CountLast()).Matches(cell))
            .CountBy(found => found.Groups[1].Value).OrderByDescending(one => one.Value).FirstOrDefault().Key;
        var sign = column.Mostly(cell => cell.Contains('×')) ? '×' : 'x';
        var isCounted = isLeading ? between is not null || !needsBasket
            : between is not null && column.Mostly(cell => EndsWithCount().IsMatch(cell) || CountLast().IsMatch(cell));
        return !isCounted ? null : new PackedLines
        {
            In = new Columns([column.Name]),
            Between = between?.Replace('\u00a0', ' ') ?? ", ",
            Line = !isLeading ? $"{{product}} {sign} {{quantity}}"
                : $"{{quantity}} {sign} {{product}}" + (column.Mostly(EndsWithPrice().IsMatch) ? " ({listPrice})" : ""),
        };
    }

    // Names can contain any separator, so another column must count the parts, or they must also be sold alone.
    private static PackedLines? FindListed(MappingDraft draft, SampledColumn column)
    {
        // With a quantity or a price, such a name is that of a bundle.
        var hasRowPerOrder = (draft[Targets.Quantity] ?? draft[Targets.Price]) is null
            && draft.Sample.GroupRows(draft[Targets.Order]) is [];
        var between = Array.Find(_separators, separator =>
        {
            var parts = Array.ConvertAll(
                column.Values, cell => cell?.Length < TableSample.MaxValueLength ? cell.Split(separator).Length : 0);
            var baskets = parts.Count(count => count > 1);
            return baskets >= MinBaskets
                && (draft.Sample.Columns.Any(other => other.IsInteger && AreEqual(parts, other.Numbers))
                    || (hasRowPerOrder && CountKnown(separator) >= Math.Max(MinBaskets, baskets * MinKnown)));
        });
        return between is null ? null
            : new PackedLines { In = new Columns([column.Name]), Between = between, SharesQuantity = true };

        int CountKnown(string separator) => column.Filled.Count(cell =>
            cell.Split(separator, StringSplitOptions.TrimEntries) is [_, _, ..] all
            && all.All(column.Distinct.Contains));

        static bool AreEqual(int[] parts, double?[] counts)
        {
            var rows = parts.Zip(counts).Where(row => row is ( > 1, _) or (1, > 1)).ToArray();
            return rows.Count(row => row.First == row.Second) >= rows.Length * MinAgreement;
        }
    }

    [GeneratedRegex(@"^-?\d+\s?(×|x\s)\s*[^\d\s]")]
    private static partial Regex CountFirst();

    [GeneratedRegex(@"(,\s?|[;|+，\n])\s*-?\d+\s?(×|x\s)")]
    private static partial Regex NextCount();

    [GeneratedRegex(@"(?:×|\sx)\s?\d+\s*?(,\s|[;|，\n])\s*\S")]
    private static partial Regex CountLast();

    [GeneratedRegex(@"\((\p{Sc} ?[\d.,]+|[\d.,]+ ?\p{Sc})\)$")]
    private static partial Regex EndsWithPrice();

    [GeneratedRegex(@"(×|\sx)\s?\d+$")]
    private static partial Regex EndsWithCount();
}

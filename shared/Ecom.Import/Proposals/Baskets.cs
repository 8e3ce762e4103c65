using System.Text.RegularExpressions;
using Ecom.Import.Mappings;

namespace Ecom.Import.Proposals;

/// <summary>Finds the rows that hold all lines of an order, which no choice of columns can express.</summary>
internal static partial class Baskets
{
    /// <summary>The answer which says that each product has a column with its quantity.</summary>
    public const string EachColumn = "each-column";

    private const int MinBaskets = 3;

    private static readonly string[] _separators = ["，", "、", "\n", "|", ";", ",", "+"];

    /// <summary>Unpacks the product's column if it lists baskets. Without one, any unread column may.</summary>
    public static void Unpack(MappingDraft draft)
    {
        if (draft.Product is { } product && draft.Mapping.Packed?.In.Names[0] != product.Name)
        {
            draft.Mapping = draft.Mapping with { Packed = null };
        }

        var candidates = draft.Product is { } own ? [own] : draft.Lacks(Targets.Product) ? draft.Unused : [];
        var (column, packed) = candidates
            .Select(one => (one, Packed: FindKeyed(one) ?? FindCounted(one, draft) ?? FindListed(one, draft)))
            .FirstOrDefault(one => one.Packed is not null);
        if (packed is not null && !draft.IsPacked)
        {
            draft.Mapping = draft.Mapping with { Packed = packed };
            draft.Ignore(draft[Targets.Quantity]);
            draft.Set(Targets.Name);
            draft.Set(Targets.Product, column);
            draft.Set(Targets.Quantity, packed.Line is null ? draft[Targets.Quantity] : null);
            draft.Notes.Add($"{column.Name} lists the products of an order in one cell.");
        }
    }

    /// <summary>Returns the columns that may each count a product; none if there are too few.</summary>
    public static SampledColumn[] FindProductColumns(MappingDraft draft) =>
        draft.Unused.Where(one => one.HasCounts && !one.IsKnown).ToArray()
            is { Length: >= MinBaskets } columns ? columns : [];

    public static void UnpackColumns(MappingDraft draft)
    {
        string[] names = [.. FindProductColumns(draft).Union(draft.Unused.Where(one => one.Words.Count == 0))
            .Select(one => one.Name)];
        draft.Mapping = draft.Mapping with { Packed = new() { In = new(names), CountsProducts = true } };
    }

    // "name:Mug|quantity:2|price:5;name:Tee|quantity:1|price:9"
    private static PackedLines? FindKeyed(SampledColumn column)
    {
        List<string> missing = [Targets.Product, Targets.Name, Targets.Quantity, Targets.Price];
        var keys = column.Words.FirstOrDefault("").Split(';')[0].Split('|').Select(pair => pair.Split(':')[0]);
        var line = string.Join('|', keys.Select(key => $"{key}:{{{TakeField(key)}}}"));
        line = missing.Contains(Targets.Product) ? line.Replace("{name}", "{product}") : line;
        return missing.Contains(Targets.Quantity) || !line.Contains("{product}") ? null
            : new PackedLines { In = new([column.Name]), Between = ";", Line = line };

        string TakeField(string key)
        {
            var field = missing.Find(one => one == key || CommonNames.Rank(ColumnName.Normalise(key), one) is not null);
            return field is not null && missing.Remove(field) ? field : "";
        }
    }

    // Products are also called "2 x AA battery" and "Poster 30 x 40", so some forms need a cell with several lines.
    private static PackedLines? FindCounted(SampledColumn column, MappingDraft draft)
    {
        var isLeading = column.Mostly(CountFirst().IsMatch);
        var between = column.Filled.SelectMany(cell => (isLeading ? NextCount() : CountLast()).Matches(cell))
            .CountBy(found => found.Groups[1].Value).OrderByDescending(one => one.Value).FirstOrDefault().Key;
        var sign = column.Mostly(cell => cell.Contains('×')) ? '×' : 'x';
        var isCounted = isLeading ? between is not null || draft[Targets.Quantity] is null
            : between is not null && column.Mostly(cell => EndsWithCount().IsMatch(cell) || CountLast().IsMatch(cell));
        var price = isLeading && column.Mostly(EndsWithPrice().IsMatch) ? " ({listPrice})" : "";
        return !isCounted ? null : new PackedLines
        {
            In = new([column.Name]),
            Between = between?.Replace('\u00a0', ' ') ?? ", ",
            Line = isLeading ? $"{{quantity}} {sign} {{product}}{price}" : $"{{product}} {sign} {{quantity}}",
        };
    }

    private static PackedLines? FindListed(SampledColumn column, MappingDraft draft) =>
        column == draft.Product && Array.Find(_separators, one => IsList(column, one, draft)) is { } between
            ? new PackedLines { In = new([column.Name]), Between = between, SharesQuantity = true }
            : null;

    // Names can contain any separator, so another column must count the parts, or they must also be sold alone.
    private static bool IsList(SampledColumn column, string separator, MappingDraft draft)
    {
        var cells = Array.ConvertAll(column.Values, one => one?.Split(separator, StringSplitOptions.TrimEntries) ?? []);
        var baskets = Array.FindAll(cells, parts => parts.Length > 1);
        return baskets.Length >= MinBaskets && !draft.HasBaskets
            && (draft.Sample.Columns.Any(CountsParts) || (draft.Lacks(Targets.Quantity) && AreSoldAlone()));

        bool CountsParts(SampledColumn other) => other.HasCounts
            && cells.Where((parts, row) => parts.Length != other.Numbers[row]).Count() * 10 <= baskets.Length;

        bool AreSoldAlone() =>
            baskets.Count(parts => parts.All(column.Words.Contains)) >= Math.Max(MinBaskets, baskets.Length / 4);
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

using System.Text.RegularExpressions;

namespace Ecom.Recommendation.Products;

/// <summary>Recognises attributes that hold a cost, a margin or the stock, which visitors must not learn.</summary>
internal static partial class ConfidentialAttributes
{
    public static bool Contains(string name) =>
        Names().IsMatch(PublicPhrases().Replace(WordBreak().Replace(name, " ").Trim().ToLowerInvariant(), ""));

    /// <summary>Also rejects names in Asian scripts, which released filters and placements may still use.</summary>
    public static bool IsSearchable(string name) => !Contains(name) && !AsianNames().IsMatch(name);

    public static string Describe(string name) =>
        $"The attribute \"{name}\" is confidential, because its name suggests a cost, a margin or the stock.";

    [GeneratedRegex(@"\P{L}+|(?<=\p{Ll})(?=\p{Lu})")]
    private static partial Regex WordBreak();

    // These describe the product or what the customer pays. The rest of a name is still checked.
    [GeneratedRegex(
        """
        \b(shipping|delivery|postage|returns?|running|energy|installation|assembly|mana)\ ?costs?\b
        | \b(stock|inventory)\ ?(status|state|policy|type|code|item|photo|material|colou?r)\b
        | \b(paper|card|cover|film)\ stock\b | ^(is\ |back\ )?(in|en|low|out\ of)\ stock$ | ^op\ voorraad$
        | \b(pack(age)?|box|case|carton|bundle|set|(min|max)(imum)?(\ order|\ sale)?)\ qty\b
        | \bqty\ (per|step|increments?)\b | \b(page|print|ruled)\ margins?\b | \bnon\ ?profit
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex PublicPhrases();

    // Short words must stand alone, so that "costume" and "stockings" pass.
    [GeneratedRegex(
        """
        costs?\b | \bcost(price|per|of) | margin | mark\ ?up | profit | wholesale | inventory
        | \b(cogs?|ek|co[uû]t|cost[eo]|margen?|qty|stock(level|count|qty|quantity)?)\b
        | (purchas(e|ing)|buy(ing|\ ?in)?|supplier|supply|vendor|trade|dealer)\ ?(unit\ )?price
        | price\ ?(purchase|buy|supplier) | on\ ?hand | (quantity|units)\ ?available | available\ ?quantity
        | einkauf | einstand | ekpreis | deckungsbeitrag | bestand\b | inkoop | kostprijs | voorraad
        | \b(achat|revient|compra|acquisto|giacenza|existencias)\b
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Names();

    [GeneratedRegex(
        """
        成本 | ([进進][货貨]?|采购|採購|批[发發]|供[货貨]|出[厂廠])[单單]?[价價] | 毛利 | 利[润潤] | [库庫]存(?![状狀])
        | 原価 | 仕入 | 卸[値価] | 粗利 | 利益 | 在庫(?!状) | 원가 | 마진 | 재고 | ต้นทุน | ราคาทุน | กำไร | สต[็๊]อก
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex AsianNames();
}

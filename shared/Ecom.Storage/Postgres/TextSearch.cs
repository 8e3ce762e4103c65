namespace Ecom.Storage.Postgres;

/// <summary>The search for words that all lists share.</summary>
public static class TextSearch
{
    /// <summary>SQL that follows <c>search_form(text)</c>: the text has every word of <c>@search</c>.</summary>
    /// <remarks>The subquery makes PostgreSQL split the words once instead of for each row.</remarks>
    public const string HasAllWords = "like all((select search_patterns(@search::text))::text[])";

    /// <summary>Describes the parameter <c>search</c> of a list of products.</summary>
    public const string ProductDescription = "Words that must all occur in a product's id, names, brand, categories, "
        + "group, options or attribute values. Case and accents are ignored.";
}

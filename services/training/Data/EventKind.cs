namespace Ecom.Training.Data;

/// <summary>
/// Maps the feature store's event kinds to those that models use. Several kinds can map to the same one.
/// </summary>
internal static class EventKind
{
    /// <summary>The prediction target, if the data contains purchases.</summary>
    public const string Purchase = "purchase";

    /// <summary>A review. Its weight is 0 if the customer disliked the product.</summary>
    public const string Review = "review";

    /// <summary>Returns the model's name for an event kind. An unknown kind is returned unchanged.</summary>
    public static string Normalise(string kind) => kind switch
    {
        "ProductViewed" or "ProductClicked" or "RecommendationClicked" => "view",
        "ProductWished" => "favourite",
        "ProductAdded" => "cart",
        "ProductBought" => Purchase,
        "ProductReviewed" => Review,
        _ => kind,
    };
}

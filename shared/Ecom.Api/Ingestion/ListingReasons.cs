namespace Ecom.Api.Ingestion;

/// <summary>What decides whether a product is listed, strongest first.</summary>
public static class ListingReasons
{
    /// <summary>A person has chosen.</summary>
    public const string Choice = "choice";

    /// <summary>The shop has stated it with the product.</summary>
    public const string Shop = "shop";

    /// <summary>Its orders show that the checkout adds it.</summary>
    public const string AddOn = "add_on";

    /// <summary>The shop has a catalogue, but only orders name the product.</summary>
    public const string OrdersOnly = "orders_only";
}

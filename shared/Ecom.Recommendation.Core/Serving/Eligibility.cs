namespace Ecom.Recommendation.Serving;

/// <summary>Whether a product can be a candidate and, if not, why.</summary>
internal enum Eligibility
{
    /// <summary>The product is eligible.</summary>
    Fits,

    /// <summary>It is the product on the page, or in the cart that the request provides.</summary>
    Anchor,

    /// <summary>The request excludes it.</summary>
    Excluded,

    /// <summary>An earlier page showed it.</summary>
    ShownBefore,

    /// <summary>It is sold out or not currently on sale.</summary>
    NotSold,

    /// <summary>Shoppers cannot find it in the web shop.</summary>
    Unlisted,

    /// <summary>The customer bought it.</summary>
    Bought,

    /// <summary>The visitor has hidden it.</summary>
    Hidden,

    /// <summary>It is in the visitor's cart according to their events.</summary>
    InCart,

    /// <summary>It does not match the request's filter.</summary>
    Filtered,

    /// <summary>The visitor has viewed it, and the placement prefers other products while there are any.</summary>
    Seen,
}

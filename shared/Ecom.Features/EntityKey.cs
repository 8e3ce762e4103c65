namespace Ecom.Features;

/// <summary>The kinds of entity that a feature can describe.</summary>
public enum EntityKind
{
    /// <summary>
    /// A known customer. A read includes the activity of its anonymous ids from before it was identified.
    /// </summary>
    Customer,

    /// <summary>An anonymous browser. It holds the customer features of events without a customer.</summary>
    Visitor,

    /// <summary>A product.</summary>
    Product,

    /// <summary>A session, as defined by the storefront.</summary>
    Session,

    /// <summary>A device, by the storefront's device id.</summary>
    Device,

    /// <summary>An IP address, by its keyed hash.</summary>
    Ip,

    /// <summary>A network (/24 of IPv4, /48 of IPv6), by its keyed hash.</summary>
    IpNetwork,

    /// <summary>A card or account, by its keyed hash.</summary>
    Card,

    /// <summary>A category path, as provided by the storefront.</summary>
    Category,

    /// <summary>A merchant or card terminal that receives payments.</summary>
    Terminal,

    /// <summary>A domain of e-mail addresses.</summary>
    EmailDomain,

    /// <summary>
    /// A postal address, by its keyed hash. It is the shipping address, or the billing address if there is none.
    /// </summary>
    Address,

    /// <summary>The entire shop, which is a single entity.</summary>
    Shop,

    /// <summary>A mailbox, by the keyed hash of its normalised e-mail address.</summary>
    Email,

    /// <summary>A phone number, by its keyed hash.</summary>
    Phone,

    /// <summary>The cards that share their first six digits.</summary>
    CardRange,

    /// <summary>The frauds of a card. They are stored apart from the card's state, which expires.</summary>
    StolenCard,
}

/// <summary>Identifies an entity.</summary>
/// <param name="Kind">The kind of entity.</param>
/// <param name="Id">The shop's id for the entity, 1–100 characters.</param>
public readonly record struct EntityKey(EntityKind Kind, string Id);

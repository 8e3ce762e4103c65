namespace Ecom.Shops.Privacy;

/// <summary>Domains of <see cref="PersonalData.Hash"/>.</summary>
public enum PersonalKind
{
    /// <summary>E-mail address, lower case.</summary>
    Email,

    /// <summary>Phone number, digits only.</summary>
    Phone,

    /// <summary>IP address.</summary>
    Ip,

    /// <summary>Network of an IP address.</summary>
    IpNetwork,

    /// <summary>Card number, digits only.</summary>
    Card,

    /// <summary>A payment processor's identifier for a card.</summary>
    CardFingerprint,

    /// <summary>Customer id.</summary>
    Customer,

    /// <summary>Postal address, letters and digits only.</summary>
    Address,

    /// <summary>The signature inside a seal.</summary>
    Seal,

    /// <summary>The id of a message, which may contain the id of a customer.</summary>
    Message,

    /// <summary>One word of a name, in lower case and without accents.</summary>
    Name,
}

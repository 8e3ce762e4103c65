using System.Text.Json.Serialization;

namespace Ecom.Fraud.Cases;

/// <summary>A value from a case's payments that can be added to a block list.</summary>
internal sealed record BlockSuggestion
{
    /// <summary>One of card, email, phone, device and shipping_address.</summary>
    public required string Entity { get; init; }

    /// <summary>The device id, or the keyed hash of any other value.</summary>
    public required string Value { get; init; }

    /// <summary>The first digits of a card, the domain of an e-mail address or the country of an address.</summary>
    public required string? Hint { get; init; }

    /// <summary>One of the case's payments with the value.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The number of the case's payments with the value.</summary>
    public required int Payments { get; init; }

    /// <summary>The number of other payments with the value that may be genuine, counted up to 100.</summary>
    public required int OtherPayments { get; init; }

    /// <summary>
    /// Why a block could hit a genuine customer: account_owner (the account used the value before the fraud), shared
    /// (other customers use it), cardholder (the bank confirmed the address) or surge (its payments only resemble an
    /// attack on the whole shop). Null if nothing suggests that.
    /// </summary>
    public required string? Warning { get; init; }

    /// <summary>The block list that already has the value, or null if there is none.</summary>
    public required string? List { get; init; }

    /// <summary>Whether the value has no warning and is not blocked yet.</summary>
    public bool Recommended => Warning is null && List is null;
}

/// <summary>A request to block values of a confirmed case.</summary>
/// <example>{"values": ["device-1"]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record BlockRequest
{
    /// <summary>The suggested values to block. By default, all recommended ones are blocked.</summary>
    public IReadOnlyList<string>? Values { get; init; }

    /// <summary>The time at which the entries expire, or null if they never do.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }
}

/// <summary>A block list to which values were added.</summary>
/// <param name="List">The name of the list.</param>
/// <param name="Added">The number of new entries.</param>
internal sealed record BlockedValues(string List, int Added);

namespace Ecom.Fraud.Payments;

/// <summary>The SQL that finds payments by card, device, e-mail address, phone number or shipping address.</summary>
internal static class IdentifierQuery
{
    public const string Description = "A device id, or the hash of a card, e-mail address, phone number or shipping "
        + "address from `POST /v1/identifiers/hash`. Separate alternatives with commas.";

    /// <summary>The indexed identifiers of the decision <c>d</c>.</summary>
    public const string Values = "payment_identifiers(d.card_hash, d.device_id, d.texts)";

    /// <summary>The ids of the payments that match the parameter <c>Identifier</c>, as an array.</summary>
    public const string Payments =
        $"array(select payment_id from decisions d where {Values} && string_to_array(@Identifier, ','))";
}

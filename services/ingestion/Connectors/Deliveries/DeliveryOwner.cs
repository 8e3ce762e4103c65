using System.Text.Json;
using Ecom.Import.Customers;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors.Protocols;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>The customer whom a vendor's object names, even if the object never becomes an event.</summary>
internal sealed record DeliveryOwner(string? Account, string? Email, string? Phone)
{
    private static readonly string[] _parts =
    [
        "", "customer.", "billing.", "billing_address.", "shipping_address.", "billing_details.", "metadata.",
        "evidence.", "charge.", "charge.billing_details.",
    ];

    public static DeliveryOwner Find(ItemKind? kind, JsonElement json)
    {
        string? Read(params string[] names) =>
            _parts.SelectMany(part => names.Select(name => json.Text(part + name))).OfType<string>().FirstOrDefault();

        var account = kind is ItemKind.Customer or ItemKind.DeletedCustomer
            ? json.Text("id")
            : json.Text("customer.id") ?? Read("customer_id", "customer");
        var owner = new DeliveryOwner(
            account is "0" ? null : account,
            Read("email", "contact_email", "receipt_email", "customer_email", "customer_email_address"),
            null);

        // A household may share a phone number, and that of a location is the shop's.
        return owner.GetIds().Length > 0 || kind == ItemKind.Location ? owner : owner with { Phone = Read("phone") };
    }

    /// <summary>Returns the ids under which the customer may be known.</summary>
    public string[] GetIds()
    {
        string?[] ids =
        [
            Account,
            Email is null ? null : DerivedIds.FromEmail(Email),
            Phone is null ? null : DerivedIds.FromPhone(Phone),
        ];
        return [.. ids.OfType<string>()];
    }

    /// <summary>Returns the hashes by which an export or erasure finds the object.</summary>
    public string[] GetHashes(PersonalData personal) =>
    [
        .. GetIds().Select(id => CustomerKey.HashId(personal, id)),
        .. CustomerKey.From(personal, Email, Phone, null).Select(key => key.ValueHash),
    ];
}

/// <summary>Carries out a vendor's request to erase a buyer.</summary>
internal interface IBuyerErasure
{
    Task EraseBuyerAsync(DeliveryOwner buyer, CancellationToken cancellation);
}

using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Api;
using Ecom.Ingestion.Connectors.Pulls;
using Ecom.Ingestion.Connectors.Shopify;
using Ecom.Ingestion.Connectors.WooCommerce;

namespace Ecom.Ingestion.Connectors.Protocols;

/// <summary>How a vendor signs its webhooks and pages its API.</summary>
internal abstract class VendorProtocol
{
    /// <summary>The name of the list that has the figures for the comparison.</summary>
    public const string Totals = "totals";

    /// <summary>The step that registers the connector's webhooks. It runs daily, as vendors drop some.</summary>
    public const string Webhooks = "webhooks";

    private static readonly VendorProtocol[] _all =
        [new ShopifyProtocol(), new WooCommerceProtocol(), new StripeProtocol()];

    public abstract Vendor Vendor { get; }

    public string Name => Vendor.ToString().ToLowerInvariant();

    /// <summary>One request for each kind of record that the connector needs.</summary>
    public abstract IReadOnlyList<Probe> Probes { get; }

    /// <summary>Where the owner grants access, for a denial whose cause is not known.</summary>
    public abstract string Remedy { get; }

    protected string WrongSignature =>
        $"The signature is missing or wrong. Check that the signing secret is the same here and in {Vendor}.";

    public static VendorProtocol? Find(string? name) =>
        Array.Find(_all, protocol => protocol.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Reads a record to learn whether the credentials may.</summary>
    /// <exception cref="VendorException">The request fails for another reason than a lack of access.</exception>
    public abstract Task<AccessCheck> CheckAsync(VendorApi api, Probe probe);

    /// <summary>Turns the address that a person entered into the base address of the API.</summary>
    public virtual string? CompleteUrl(string? url) =>
        (url is null || url.Contains("://", StringComparison.Ordinal) ? url : $"https://{url}")?.TrimEnd('/');

    /// <summary>Returns whether a body is an unsigned request that only tests the address.</summary>
    public virtual bool IsPing(ReadOnlySpan<byte> body) => false;

    /// <summary>Returns why a webhook is not authentic, or null if it is.</summary>
    public abstract string? Verify(
        IHeaderDictionary headers, ReadOnlySpan<byte> body, ConnectorSecrets secrets, DateTimeOffset now);

    public abstract VendorItem ReadWebhook(IHeaderDictionary headers, JsonElement body);

    /// <summary>Returns what a webhook topic or a pulled list contains, or null if it is not used.</summary>
    public abstract ItemKind? GetKind(string topic);

    /// <summary>Returns how to correct a webhook whose topic shows that it has the wrong format, or null.</summary>
    public virtual string? FindFormatError(string topic) => null;

    /// <summary>Returns the first page of each list that a pull reads.</summary>
    public abstract IReadOnlyList<PageRequest> Plan(PullRange range);

    /// <summary>Returns the first page of the figures of all orders since a time.</summary>
    public abstract PageRequest PlanTotals(DateTimeOffset since);

    /// <summary>Returns the request for one order, or for one charge.</summary>
    public abstract PageRequest PlanOrder(string id);

    /// <summary>Returns the request for one customer, who counts as deleted if the shop does not find them.</summary>
    public virtual PageRequest PlanCustomer(string id) =>
        throw new NotSupportedException($"{Vendor} lists no customers.");

    /// <summary>Returns whether a pulled customer has all details, so that a missing one has been removed.</summary>
    public virtual bool IsWholeCustomer(JsonElement customer) => false;

    /// <summary>Returns the request that replaces the body of a webhook, or null if the body is used.</summary>
    public virtual PageRequest? PlanFetch(string topic, JsonElement body) => null;

    /// <exception cref="VendorException">The vendor responds with an error.</exception>
    /// <exception cref="JsonException">The response is not the expected list.</exception>
    public abstract Task<PulledPage> ReadAsync(VendorApi api, PageRequest request, PullRange range);

    /// <summary>Removes the webhooks that the connector has registered, unless they go with the vendor's app.</summary>
    public virtual Task RemoveWebhooksAsync(VendorApi api) => Task.CompletedTask;

    protected static byte[] Sign(string secret, ReadOnlySpan<byte> content) =>
        HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), content);

    protected static bool Matches(string expected, string? signature) => CryptographicOperations.FixedTimeEquals(
        Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(signature ?? ""));

    /// <summary>Returns null if a signature in Base64 was made with one of the secrets, or else the error.</summary>
    protected string? VerifyAny(string? signature, ReadOnlySpan<byte> body, string?[] secrets)
    {
        foreach (var secret in secrets.OfType<string>())
        {
            if (Matches(Convert.ToBase64String(Sign(secret, body)), signature))
            {
                return null;
            }
        }

        return WrongSignature;
    }
}

/// <summary>One object from a webhook or a pull.</summary>
/// <param name="Topic">The webhook's topic, or the name of the pulled list.</param>
/// <param name="Json">The object, without an envelope.</param>
/// <param name="IsTest">Whether it is a test notification or comes from a sandbox.</param>
internal sealed record VendorItem(string Topic, JsonElement Json, bool IsTest = false)
{
    public static VendorItem Create(string topic, object? value) =>
        new(topic, JsonSerializer.SerializeToElement(value));
}

/// <summary>What an object from a vendor describes.</summary>
internal enum ItemKind
{
    Order,
    OrderRisk,
    DeletedOrder,
    Refund,
    Customer,
    DeletedCustomer,
    Charge,
    Dispute,
    FraudWarning,
    Shop,
    Product,
    DeletedProduct,
    Category,
    Location,
    InventoryItem,
    InventoryLevel,
    DeletedInventoryLevel,
    ErasureRequest,
    ExportRequest,
    Uninstall,
}

using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Shops;
using Ecom.Webhooks;

namespace Ecom.Ingestion.Connectors;

/// <summary>Changes a connector. Omitted fields keep their values, and an empty text removes a value.</summary>
/// <example>{"paused": true}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ConnectorChange : ConnectorFields;

/// <summary>The settings and secrets that a request can give a connector.</summary>
internal abstract record ConnectorFields
{
    private const int MaxSecretLength = 500;

    /// <summary>The shop's address, such as https://example.myshopify.com. Stripe needs none.</summary>
    public string? Url { get; init; }

    /// <summary>The secret with which the vendor signs webhooks.</summary>
    public string? WebhookSecret { get; init; }

    /// <summary>Shopify's client ID or WooCommerce's consumer key.</summary>
    public string? ApiKey { get; init; }

    /// <summary>
    /// Shopify's client secret or access token, WooCommerce's consumer secret, or a restricted key of Stripe.
    /// </summary>
    public string? ApiSecret { get; init; }

    /// <summary>Whether cash-on-delivery orders are sales before they are shipped. Default true.</summary>
    public bool? CashOnDelivery { get; init; }

    /// <summary>
    /// Whether to hold orders in Shopify or WooCommerce while they are reviewed for fraud. Default false.
    /// </summary>
    public bool? HoldOrders { get; init; }

    /// <summary>Whether to stop pulling and processing. Webhooks are still stored.</summary>
    public bool? Paused { get; init; }

    public Connector ApplyTo(Connector connector)
    {
        var (settings, secrets) = (connector.Settings, connector.Secrets);
        var url = connector.Protocol.CompleteUrl(Pick(Url, settings.Url));
        return connector with
        {
            Settings = new(
                url,
                Paused ?? settings.Paused,
                !CashOnDelivery ?? settings.WaitsForShipping,
                HoldOrders ?? settings.HoldOrders),
            Secrets = new(
                Pick(WebhookSecret, secrets.WebhookSecret),
                Pick(ApiKey, secrets.ApiKey),
                Pick(ApiSecret, url == settings.Url ? secrets.ApiSecret : null)),
            Pull = (ApiSecret ?? ApiKey) is null && HoldOrders is null ? connector.Pull : connector.Pull.StartNow(),
        };
    }

    /// <summary>Returns the errors of this change to a connector, by field.</summary>
    public FieldErrors Validate(Connector before, WebhookOptions network)
    {
        var after = ApplyTo(before);
        var (url, secrets) = (after.Settings.Url, after.Secrets);
        (string Field, string? Error)[] checks =
        [
            ("url", url is null ? null : WebhookTarget.Validate(url, network)),
            ("url", url?.Contains('?', StringComparison.Ordinal) == true ? "Must have no query." : null),
            ("url", url is null && secrets.ApiSecret is not null ? "Enter the shop's address." : null),
            ("webhookSecret", WebhookSecret?.Length > MaxSecretLength
                ? $"At most {MaxSecretLength} characters." : null),
            ("holdOrders", HoldOrders != true ? null
                : after.Protocol.Vendor == Vendor.Stripe ? "Stripe has no orders. Set this on your shop's connector."
                : after.CanPull ? null : "Enter API credentials first."),
            ("apiKey", ValidateCredential(secrets.ApiKey)),
            ("apiKey", after.Protocol.Vendor == Vendor.WooCommerce && secrets is { ApiKey: null, ApiSecret: not null }
                ? "Enter the consumer key too." : null),
            ("apiSecret", ValidateCredential(secrets.ApiSecret)),
            ("apiSecret", before.CanPull && ApiSecret is null && secrets.ApiSecret is null
                ? "Enter the secret again, because a stored secret is never sent to another address." : null),
        ];
        return FieldErrors.From(checks);
    }

    private static string? Pick(string? changed, string? stored) =>
        changed is null ? stored : changed.Trim() is { Length: > 0 } text ? text : null;

    private static string? ValidateCredential(string? text) =>
        text?.Length > MaxSecretLength || text.AsSpan().ContainsAnyExceptInRange('!', '~')
            ? $"At most {MaxSecretLength} ASCII characters without spaces. Copy it again."
            : null;
}

/// <summary>Creates a connector. Its secrets can be added later.</summary>
/// <example>{"vendor": "woocommerce", "webhookSecret": "a-long-random-text"}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record NewConnector : ConnectorFields
{
    /// <summary>One of shopify, woocommerce and stripe.</summary>
    [Required]
    public string? Vendor { get; init; }

    /// <summary>Up to 40 lower-case letters, digits and hyphens. The default is the vendor's name.</summary>
    public string? ConnectorId { get; init; }

    /// <summary>The first day of the history to load. By default, all history is loaded.</summary>
    public DateOnly? HistoryFrom { get; init; }
}

/// <summary>Starts a pull.</summary>
/// <example>{"from": "2026-01-01"}</example>
internal sealed record PullRequest
{
    /// <summary>Loads everything that has changed since this day. The default is since the last pull.</summary>
    public DateOnly? From { get; init; }
}

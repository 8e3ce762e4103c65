using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Lists;
using Ecom.Shops;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Lookups;
using Ecom.Shops.Privacy;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Screening;

/// <summary>
/// A payment to assess. Send the card, addresses and e-mail either in clear text, which is hashed immediately, or as
/// the ingestion service's hashes.
/// </summary>
/// <remarks>Strings are normalized in the same way as in ingestion. Blank strings are treated as absent.</remarks>
/// <example>
/// {"paymentId": "pay-1001", "orderId": "order-1001", "customerId": "ann", "amount": 2598, "currency": "GBP",
///  "cardFingerprint": "fp-8c1d", "email": "ann@example.com", "ip": "203.0.113.7", "deviceId": "device-1",
///  "goods": [{"productId": "mug", "quantity": 2, "unitPrice": 1299}]}
/// </example>
internal sealed record AssessRequest
{
    // The same limit as in ingestion. A larger amount is assumed to be an error.
    private const long MaxAmount = 10_000_000_000_000;
    private const int MaxOtherIds = 10;

    /// <summary>Required. The id of this attempt, 1–100 characters. Repeat it only with the same values.</summary>
    [Required]
    public string? PaymentId { get; init => field = CleanText.Clean(value); }

    /// <summary>Up to 10 ids that other systems have for this very attempt, such as a charge id.</summary>
    public IReadOnlyList<string>? OtherIds { get; init; }

    /// <summary>The shop's id of the order that is being paid.</summary>
    public string? OrderId { get; init => field = CleanText.Clean(value); }

    /// <summary>The customer's id, as sent in the <c>userId</c> of events.</summary>
    public string? CustomerId { get; init => field = CleanText.Clean(value); }

    /// <summary>The browser's id, as sent in the <c>anonymousId</c> of events.</summary>
    public string? AnonymousId { get; init => field = CleanText.Clean(value); }

    /// <summary>
    /// Required. The amount in minor units of <see cref="Currency"/> (such as cents), or 0 to check a card.
    /// </summary>
    [Required]
    public long? Amount { get; init; }

    /// <summary>Required. The ISO 4217 currency code.</summary>
    [Required]
    public string? Currency { get; init => field = CleanText.Clean(value)?.ToUpperInvariant(); }

    /// <summary>
    /// The amount in minor units of the shop's base currency. By default, the shop's exchange rates give it.
    /// </summary>
    public long? BaseAmount { get; init; }

    /// <summary>The card's keyed hash, as 32 hexadecimal digits, in place of its number or fingerprint.</summary>
    public string? CardHash { get; init => field = CleanText.Clean(value); }

    /// <summary>The card number, in full or masked as 411111******1111. It is hashed immediately.</summary>
    public string? CardNumber { get; init => field = CleanText.Clean(value); }

    /// <summary>The payment processor's identifier for the card, if the card number is not available.</summary>
    public string? CardFingerprint { get; init => field = CleanText.Clean(value); }

    /// <summary>The card network, such as visa.</summary>
    public string? CardScheme { get; init => field = CleanText.Clean(value)?.ToLowerInvariant(); }

    /// <summary>The ISO 3166 code of the country that issued the card.</summary>
    public string? CardCountry { get; init => field = CleanText.Clean(value); }

    /// <summary>The customer's IPv4 or IPv6 address. Only its hash is stored.</summary>
    public string? Ip { get; init => field = CleanText.Clean(value); }

    /// <summary>The address's keyed hash, as 32 hexadecimal digits, in place of <see cref="Ip"/>.</summary>
    public string? IpHash { get; init => field = CleanText.Clean(value); }

    /// <summary>The network's keyed hash, as 32 hexadecimal digits, in place of <see cref="Ip"/>.</summary>
    public string? IpNetworkHash { get; init => field = CleanText.Clean(value); }

    /// <summary>The ISO 3166 code of the country of the IP address.</summary>
    public string? IpCountry { get; init => field = CleanText.Clean(value); }

    /// <summary>Whether the IP address belongs to a proxy, VPN or hosting provider.</summary>
    public bool? IpIsProxy { get; init; }

    /// <summary>A stable id of the customer's device.</summary>
    public string? DeviceId { get; init => field = CleanText.Clean(value); }

    public string? SessionId { get; init => field = CleanText.Clean(value); }

    /// <summary>The e-mail address, at most 500 characters.</summary>
    public string? Email { get; init => field = CleanText.Clean(value); }

    /// <summary>The e-mail address's keyed hash, as 32 hexadecimal digits, in place of <see cref="Email"/>.</summary>
    public string? EmailHash { get; init => field = CleanText.Clean(value); }

    /// <summary>
    /// The e-mail domain, such as example.com. Send it with <c>emailHash</c>; otherwise models treat the payment as
    /// having no e-mail address.
    /// </summary>
    public string? EmailDomain { get; init => field = CleanText.Clean(value)?.ToLowerInvariant(); }

    /// <summary>Whether the e-mail address is from a provider of disposable addresses.</summary>
    public bool? EmailIsDisposable { get; init; }

    /// <summary>The phone number. Without a calling code, it is of the billing country, or else the shop's.</summary>
    public string? Phone { get; init => field = CleanText.Clean(value); }

    /// <summary>The ISO 3166 code of the billing country.</summary>
    public string? BillingCountry { get; init => field = CleanText.Clean(value); }

    /// <summary>The ISO 3166 code of the shipping country.</summary>
    public string? ShippingCountry { get; init => field = CleanText.Clean(value); }

    /// <summary>The billing address as one string of at most 500 characters.</summary>
    public string? BillingAddress { get; init => field = CleanText.Clean(value); }

    /// <summary>The billing address's keyed hash, as 32 hexadecimal digits, in place of its text.</summary>
    public string? BillingAddressHash { get; init => field = CleanText.Clean(value); }

    /// <summary>The shipping address as one string of at most 500 characters.</summary>
    public string? ShippingAddress { get; init => field = CleanText.Clean(value); }

    /// <summary>The shipping address's keyed hash, as 32 hexadecimal digits, in place of its text.</summary>
    public string? ShippingAddressHash { get; init => field = CleanText.Clean(value); }

    /// <summary>The id of the merchant or card terminal.</summary>
    public string? TerminalId { get; init => field = CleanText.Clean(value); }

    /// <summary>The first six to eight digits of the card number, if <see cref="CardNumber"/> is not sent.</summary>
    public string? CardBin { get; init => field = CleanText.Clean(value); }

    /// <summary>The funding type of the card: credit, debit or prepaid.</summary>
    public string? CardFunding { get; init => field = CleanText.Clean(value); }

    /// <summary>
    /// The result of the billing address check (AVS): match, partial, mismatch, unchecked, or the letter code.
    /// </summary>
    public string? AvsResult { get; init => field = CleanText.Clean(value); }

    /// <summary>The result of the security code check (CVC): match, mismatch, unchecked, or the letter code.</summary>
    public string? CvcResult { get; init => field = CleanText.Clean(value); }

    /// <summary>The 3-D Secure result: authenticated, attempted, failed, unavailable, or the letter code.</summary>
    public string? ThreeDsResult { get; init => field = CleanText.Clean(value); }

    /// <summary>The payment provider's own rating: normal, elevated or highest.</summary>
    public string? ProviderRisk { get; init => field = CleanText.Clean(value)?.ToLowerInvariant(); }

    /// <summary>Why the bank declined the payment, such as stolen_card.</summary>
    public string? DeclineCode { get; init => field = CleanText.Clean(value)?.ToLowerInvariant(); }

    /// <summary>The payment method, such as card or paypal.</summary>
    public string? PaymentMethod { get; init => field = CleanText.Clean(value)?.ToLowerInvariant(); }

    /// <summary>The wallet that holds the card, such as apple_pay.</summary>
    public string? Wallet { get; init => field = CleanText.Clean(value)?.ToLowerInvariant(); }

    /// <summary>The products being paid for, at most 500.</summary>
    public IReadOnlyList<AssessedProduct>? Goods { get; init; }

    /// <summary>An object with up to 20 of the shop's own texts, numbers and booleans, such as a coupon.</summary>
    public JsonElement? Fields { get; init; }

    /// <summary>Whether the payment processor accepted the payment. Null if it has not been submitted yet.</summary>
    public bool? Succeeded { get; init; }

    /// <summary>Whether the checkout can ask for 3-D Secure. If true, the decision can be StepUp.</summary>
    public bool? CanStepUp { get; init; }

    /// <summary>The time of the attempt, at most five minutes in the future. The default is the current time.</summary>
    public DateTimeOffset? AttemptedAt { get; init; }

    /// <summary>Returns the validation errors by field. Empty if the request is valid.</summary>
    public FieldErrors Validate(PersonalData personal, DateTimeOffset now)
    {
        var problems = new FieldErrors();
        Check("paymentId", PaymentId is not null, "Required.");
        CheckLengths(problems);
        CheckCardAndGoods(problems);
        Check("amount", Amount is >= 0 and <= MaxAmount, "Required: minor units of the currency, 0 or more.");
        Check(
            "currency",
            Currency is not null && Currencies.MinorDigits(Currency) is not null,
            "Required: an ISO 4217 code in use.");
        Check(
            "baseAmount",
            BaseAmount is null || (BaseAmount is >= 0 and <= MaxAmount && (BaseAmount == 0) == (Amount == 0)),
            "Must be above 0, or 0 if the amount is.");
        Check(
            "otherIds",
            OtherIds is null || (OtherIds.Count <= MaxOtherIds && OtherIds.All(IsId)),
            $"Must be at most {MaxOtherIds} ids of 1 to {CleanText.MaxIdLength} characters.");
        CheckCountriesAndHashes(problems);
        Check(
            "cardNumber",
            CardNumber is null || personal.CardNumber(CardNumber) is not null,
            "Not a card number: it must have 12 to 19 digits, or show its first six and last four.");
        Check(
            "cardFingerprint",
            CardFingerprint is null || personal.Card(CardFingerprint) is not null,
            "A masked number must show its first six and last four digits.");
        Check("ip", Ip is null || personal.Ip(Ip) is not null, "Not an IP address.");
        Check("email", Email is null || personal.Email(Email) is not null, "Not an e-mail address.");
        Check(
            "attemptedAt",
            AttemptedAt is not { } at || (at <= now.AddMinutes(5) && at.Year >= 1990),
            "Must be after 1990 and not in the future.");
        return problems;

        void Check(string field, bool isValid, string problem)
        {
            if (!isValid)
            {
                problems.TryAdd(field, [problem]);
            }
        }
    }

    /// <summary>Returns whether the phone number is unreadable or a placeholder, and is therefore ignored.</summary>
    public bool HasInvalidPhone(PaymentLookups lookups) => Phone is not null
        && PhoneNumbers.Normalize(Phone, lookups.GetPhoneCountry(Countries.Code(BillingCountry))) is null;

    /// <summary>Converts the request to the equivalent bus message. Call <see cref="Validate"/> first.</summary>
    public PaymentAttempted ToPayment(
        string baseCurrency, PersonalData personal, DateTimeOffset now, PaymentLookups? lookups = null)
    {
        lookups ??= new PaymentLookups();
        var (ipCountry, isProxy) = lookups.FindIp(Ip);
        var range = lookups.FindCard(PaymentChecks.ExtractLongBin(CardNumber) ?? CardBin);
        var ip = personal.Ip(Ip);
        var email = personal.Email(Email);
        var named = PersonalData.ChooseCard(personal.CardNumber(CardNumber), personal.Card(CardFingerprint));
        var card = CardHash ?? named?.Hash;
        var amount = GetAmount(baseCurrency);
        return new PaymentAttempted
        {
            EventId = Guid.Empty,
            PaymentId = PaymentId!,
            OtherIds = OtherIds is [_, ..] ? [.. OtherIds.Select(id => CleanText.Clean(id)!).Distinct()] : null,
            OrderId = OrderId,
            CustomerId = CustomerId,
            AnonymousId = AnonymousId,
            Amount = amount,
            CardHash = card,
            CardScheme = CardScheme ?? range?.Scheme ?? named?.Derived,
            CardCountry = Countries.Code(CardCountry) ?? range?.Country,
            EmailDomain = email?.Derived ?? EmailDomain,
            EmailHash = EmailHash ?? email?.Hash,
            MailboxHash = personal.Mailbox(Email, CustomerId ?? card ?? PaymentId!),
            EmailIsDisposable = EmailIsDisposable ?? lookups.IsDisposable(email?.Derived ?? EmailDomain),
            PhoneHash = personal.Phone(Phone, lookups.GetPhoneCountry(Countries.Code(BillingCountry))),
            IpIsProxy = IpIsProxy ?? isProxy,
            BillingCountry = Countries.Code(BillingCountry),
            ShippingCountry = Countries.Code(ShippingCountry),
            BillingAddressHash = BillingAddressHash ?? personal.Address(BillingAddress)?.Hash,
            ShippingAddressHash = ShippingAddressHash ?? personal.Address(ShippingAddress)?.Hash,
            NormalizedBillingAddressHash = personal.NormalizedAddress(BillingAddress),
            NormalizedShippingAddressHash = personal.NormalizedAddress(ShippingAddress),
            TerminalId = TerminalId,
            CardBin = CardBin ?? PaymentChecks.ExtractBin(CardNumber),
            CardFunding = PaymentChecks.Funding(CardFunding) ?? range?.Funding,
            AddressCheck = PaymentChecks.Address(AvsResult),
            CodeCheck = PaymentChecks.Code(CvcResult),
            Authentication = PaymentChecks.Authentication(ThreeDsResult),
            ProviderRisk = PaymentChecks.ProviderRisk(ProviderRisk),
            DeclineCode = DeclineCode,
            Method = PaymentMethod,
            Wallet = Wallet,
            Goods = Goods is { Count: > 0 } ? [.. Goods.Select(product => product.ToLine(amount))] : [],
            GiftCards = Goods is null ? null : SumGiftCards(Goods, amount),
            Succeeded = Succeeded,
            Source = CreateSource(ip, ipCountry),
            AttemptedAt = (AttemptedAt ?? now).ToUniversalTime(),
            ReceivedAt = now,
            PartitionKey = CustomerId ?? card ?? PaymentId!,
        };
    }

    private static bool IsId(string? text) =>
        CleanText.Clean(text) is { Length: <= CleanText.MaxIdLength } id && !Placeholders.Contains(id);

    private Money GetAmount(string baseCurrency) => new()
    {
        Amount = Amount!.Value,
        Currency = Currency!,
        BaseAmount = BaseAmount ?? Amount.Value,
        BaseCurrency = baseCurrency,
    };

    private Source CreateSource(HashedValue? ip, string? foundCountry) => new()
    {
        SessionId = SessionId,
        DeviceId = DeviceId,
        IpHash = IpHash ?? ip?.Hash,
        IpNetworkHash = IpNetworkHash ?? ip?.Derived,
        IpCountry = Countries.Code(IpCountry) ?? foundCountry,
    };

    private static Money SumGiftCards(IEnumerable<AssessedProduct> goods, Money amount)
    {
        var cards = goods.Where(product => product.GiftCard).Select(product => product.ToLine(amount)).ToArray();
        return amount with
        {
            Amount = cards.Sum(line => line.UnitPrice.Amount * line.Quantity),
            BaseAmount = cards.Sum(line => line.UnitPrice.BaseAmount * line.Quantity),
        };
    }

    private void CheckCardAndGoods(FieldErrors problems)
    {
        (string Field, string? Value, string? Read, string Wanted)[] words =
        [
            ("cardBin", CardBin, PaymentChecks.Bin(CardBin), "the first six to eight digits of the card's number"),
            ("cardFunding", CardFunding, PaymentChecks.Funding(CardFunding), "credit, debit or prepaid"),
            ("avsResult", AvsResult, PaymentChecks.Address(AvsResult), "match, partial, mismatch or unchecked"),
            ("cvcResult", CvcResult, PaymentChecks.Code(CvcResult), "match, mismatch or unchecked"),
            ("providerRisk", ProviderRisk, PaymentChecks.ProviderRisk(ProviderRisk), "normal, elevated or highest"),
            ("threeDsResult", ThreeDsResult, PaymentChecks.Authentication(ThreeDsResult),
                "authenticated, attempted, failed or unavailable"),
        ];
        foreach (var (field, _, _, wanted) in words.Where(word => word.Value is not null && word.Read is null))
        {
            problems.TryAdd(field, [$"Must be {wanted}."]);
        }

        if (Goods?.Count > AssessedProduct.MaxCount || Goods?.All(product => product?.IsValid() == true) == false)
        {
            problems.TryAdd("goods", [AssessedProduct.Requirement]);
        }
    }

    private void CheckCountriesAndHashes(FieldErrors problems)
    {
        CheckCountry("cardCountry", CardCountry);
        CheckCountry("ipCountry", IpCountry);
        CheckCountry("billingCountry", BillingCountry);
        CheckCountry("shippingCountry", ShippingCountry);
        CheckHash("cardHash", CardHash);
        CheckHash("ipHash", IpHash);
        CheckHash("ipNetworkHash", IpNetworkHash);
        CheckHash("emailHash", EmailHash);
        CheckHash("billingAddressHash", BillingAddressHash);
        CheckHash("shippingAddressHash", ShippingAddressHash);

        void CheckCountry(string field, string? country)
        {
            if (country is not null && Countries.Code(country) is null)
            {
                problems.TryAdd(field, ["Not a country: send an ISO 3166 code, such as GB, or leave it out."]);
            }
        }

        void CheckHash(string field, string? hash)
        {
            if (hash is not null && !ListedText.IsHash(hash))
            {
                problems.TryAdd(field, ["Must be ingestion's keyed hash: 32 lower-case hexadecimal digits."]);
            }
        }
    }

    private void CheckLengths(FieldErrors problems)
    {
        (string Field, string? Id)[] ids =
        [
            ("paymentId", PaymentId), ("orderId", OrderId), ("customerId", CustomerId), ("anonymousId", AnonymousId),
            ("deviceId", DeviceId), ("sessionId", SessionId), ("cardFingerprint", CardFingerprint),
            ("cardScheme", CardScheme), ("terminalId", TerminalId), ("declineCode", DeclineCode),
            ("paymentMethod", PaymentMethod), ("wallet", Wallet),
        ];
        foreach (var (field, _) in ids.Where(one => one.Id?.Length > CleanText.MaxIdLength))
        {
            problems.TryAdd(field, [$"At most {CleanText.MaxIdLength} characters."]);
        }

        (string Field, string? Text)[] texts =
        [
            ("email", Email), ("billingAddress", BillingAddress), ("shippingAddress", ShippingAddress),
        ];
        foreach (var (field, _) in texts.Where(one => one.Text?.Length > CleanText.MaxDescriptionLength))
        {
            problems.TryAdd(field, [$"At most {CleanText.MaxDescriptionLength} characters."]);
        }
    }
}

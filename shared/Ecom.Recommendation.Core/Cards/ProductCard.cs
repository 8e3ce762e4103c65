using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Cards;

/// <summary>A product's public fields as JSON fragments in UTF-8, which responses only copy.</summary>
internal sealed class ProductCard
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    // Products share slots in a larger catalogue, which bounds the memory at about 30 MB.
    private static readonly ProductCard?[] _cache = new ProductCard?[32_768];

    private readonly Product _product;
    private readonly CatalogueProduct? _master;
    private readonly CatalogueProduct? _offer;
    private readonly Product[] _members;
    private readonly Translated _name;
    private readonly Translated _groupName;
    private readonly byte[] _fields;
    private readonly (string Name, byte[] Json)[] _attributes;

    private ProductCard(Product product, CatalogueProduct? master, CatalogueProduct? offer, Product[] members)
    {
        (_product, _master, _offer, _members) = (product, master, offer, members);
        master = master is null || offer is null ? master : Complete(master, offer, product.IsSent);

        // A size can belong to a colour, and the colour to a style.
        var group = product.Group != product && product.Group.IsSent ? product.Group.Facts.Master : null;
        var parent = Array.Find(members, one => one.IsSent && one.Id == master?.GroupId)?.Facts.Master;
        var details = ReadDetails(product, master);
        var options = GetPublic(details.Options).ToDictionary();
        Id = Escape(product.Id);
        var (groupName, variant) = (master?.GroupName ?? group?.Name, product.Variants.FirstOrDefault()?.Facts.Master);
        _name = new Translated(master?.Name, GroupNames.Translate(master?.Name, details.Names, variant));
        _groupName = new Translated(
            groupName, GroupNames.Translate(groupName, ProductDetails.Read(group).Names, variant ?? master));
        _fields = EncodeMembers(new
        {
            Group = product.Group.Id,
            Options = options.Count > 0 ? options : null,
            Price = master is { Price: { } price, Currency: { } currency }
                ? new { amount = master.DisplayPrice ?? price, currency }
                : null,
            Url = GetSafeLink(master?.Url) ?? GetSafeLink(parent?.Url) ?? GetSafeLink(group?.Url),
            ImageUrl = GetSafeLink(master?.ImageUrl) ?? GetSafeLink(parent?.ImageUrl) ?? GetSafeLink(group?.ImageUrl),
            master?.Category,
            master?.Brand,
        });
        _attributes =
        [
            .. GetPublic(details.Attributes).Select(one => (one.Key, JsonSerializer.SerializeToUtf8Bytes(one.Value))),
            .. options.Select(one => (one.Key, JsonSerializer.SerializeToUtf8Bytes(one.Value))),
        ];
    }

    /// <summary>The escaped id, without quotes.</summary>
    public byte[] Id { get; }

    /// <summary>Returns the card, and builds it if the product or its group has changed since its last use.</summary>
    /// <param name="product">The product.</param>
    /// <param name="facts">Its master data.</param>
    /// <param name="offer">The variant that completes the fields of a parent, or null if any will do.</param>
    public static ProductCard Get(Product product, ProductFacts facts, CatalogueProduct? offer = null)
    {
        var members = product.Group.Members;
        ref var slot = ref _cache[product.Number % _cache.Length];
        return slot is { } card && card._product == product && HasOffer(card) && IsCurrent(card)
            ? card
            : slot = new ProductCard(product, facts.Master, offer, members);

        bool HasOffer(ProductCard one) => offer is null || ReferenceEquals(one._offer, offer);

        bool IsCurrent(ProductCard one) => ReferenceEquals(one._master, facts.Master) && one._members == members;
    }

    /// <summary>Escapes text for a JSON string, including the characters of HTML markup.</summary>
    public static byte[] Escape(string text) => JsonEncodedText.Encode(text).EncodedUtf8Bytes.ToArray();

    /// <summary>Returns the escaped name without quotes, or the id if there is no name.</summary>
    public byte[] GetName(string? language) => _name.Find(language) ?? _name.Default ?? Id;

    /// <summary>Writes the value of <c>productId</c>, followed by the other members.</summary>
    public void Write(ArrayBufferWriter<byte> json, string? language, IReadOnlyList<string> attributes, byte[][] keys)
    {
        json.AppendString(""u8, Id);
        var translated = _name.Find(language);
        if ((translated ?? _name.Default) is { } name)
        {
            json.AppendString(",\"name\":"u8, name);
        }
        else
        {
            json.Append(",\"name\":null"u8);
        }

        // Pages prefer the group's name, so an untranslated one would hide the translation.
        if ((_groupName.Find(language) ?? (translated is null ? _groupName.Default : null)) is { } groupName)
        {
            json.AppendString(",\"groupName\":"u8, groupName);
        }

        json.Append(_fields);
        if (attributes.Count > 0)
        {
            WriteAttributes(json, attributes, keys);
        }
    }

    // The keys are spelt as in the placement, so that they are the same for all products.
    private void WriteAttributes(ArrayBufferWriter<byte> json, IReadOnlyList<string> names, byte[][] keys)
    {
        json.Append(",\"attributes\":{"u8);
        var separator = ""u8;
        for (var at = 0; at < keys.Length; at++)
        {
            foreach (var (name, value) in _attributes)
            {
                if (name.Equals(names[at], StringComparison.OrdinalIgnoreCase))
                {
                    json.AppendString(separator, keys[at]);
                    json.Append(":"u8);
                    json.Append(value);
                    separator = ","u8;
                    break;
                }
            }
        }

        json.Append("}"u8);
    }

    private static CatalogueProduct Complete(CatalogueProduct parent, CatalogueProduct offer, bool isSent) => isSent
        ? parent with
        {
            Price = parent.Price is > 0 ? parent.Price : offer.Price,
            DisplayPrice = parent.Price is > 0 ? parent.DisplayPrice : offer.DisplayPrice,
            Currency = parent.Currency ?? offer.Currency,
            Url = parent.Url ?? offer.Url,
            ImageUrl = parent.ImageUrl ?? offer.ImageUrl,
            Category = parent.Category ?? offer.Category,
            Brand = parent.Brand ?? offer.Brand,
        }
        : offer with { Name = parent.GroupName ?? offer.Name, GroupName = parent.GroupName };

    // A parent that was not sent has a variant's details. A translation names the group only if variants share it.
    private static ProductDetails ReadDetails(Product product, CatalogueProduct? master)
    {
        var details = ProductDetails.Read(master);
        return product is not { IsSent: false, Variants: [var first, ..] variants } ? details : details with
        {
            Options = null,
            Names = master?.GroupName is null
                ? details.Names
                : details.Names?.Intersect(GetNames(first)).Intersect(GetNames(variants[^1])).ToDictionary(),
        };

        static IEnumerable<KeyValuePair<string, string>> GetNames(Product variant) =>
            ProductDetails.Read(variant.Facts.Master).Names?.AsEnumerable() ?? [];
    }

    private static IEnumerable<KeyValuePair<string, T>> GetPublic<T>(IReadOnlyDictionary<string, T>? values) =>
        values?.Where(one => !ConfidentialAttributes.Contains(one.Key)) ?? [];

    // Turns {"a":1} into ,"a":1.
    private static byte[] EncodeMembers<T>(T value) =>
        [(byte)',', .. JsonSerializer.SerializeToUtf8Bytes(value, _json).AsSpan(1..^1)];

    // Ingestion checks links too, but any program with access to the bus can publish a product.
    private static string? GetSafeLink(string? link) =>
        link is not null && (link.StartsWith('/')
            || link.StartsWith("https://", StringComparison.OrdinalIgnoreCase)
            || link.StartsWith("http://", StringComparison.OrdinalIgnoreCase)) ? link : null;

    private readonly struct Translated(string? text, IReadOnlyDictionary<string, string>? translations)
    {
        private readonly (string, byte[])[] _translations =
            translations?.Select(one => (Languages.Normalise(one.Key), Escape(one.Value))).ToArray() ?? [];

        public byte[]? Default { get; } = text is null ? null : Escape(text);

        public byte[]? Find(string? language) => language is null ? null : Languages.Find(_translations, language);
    }
}

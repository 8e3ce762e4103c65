using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>Writes responses directly from the candidates, without intermediate objects.</summary>
internal static partial class ResponseWriter
{
    private const int MaxNumberLength = 64;

    private static readonly JsonEncodedText[] _sources =
        [.. Enum.GetValues<ListSource>().Select(source => JsonEncodedText.Encode(PlacementSources.GetName(source)))];

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _buffer;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _fragment;

    /// <summary>Writes the response in the shape of <see cref="RecommendationResponse"/>.</summary>
    /// <param name="head">The fields other than the products.</param>
    /// <param name="candidates">The candidates.</param>
    /// <param name="places">The indexes of the selected candidates.</param>
    /// <param name="state">The visitor's state, used for the reasons.</param>
    public static Utf8Response Write(
        in ResponseHead head, ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places, VisitorState state)
    {
        var buffer = _buffer ??= new ArrayBufferWriter<byte>();
        buffer.ResetWrittenCount();
        using var json = new Utf8JsonWriter(buffer, new JsonWriterOptions { SkipValidation = true });
        json.WriteStartObject();
        json.WriteString("recommendationId"u8, head.Id);
        json.WriteString("placement"u8, head.Placement);
        if (head.Arm is { } arm)
        {
            json.WriteString("experiment"u8, arm.Experiment);
            json.WriteString("arm"u8, arm.Name);
        }

        json.WriteString("source"u8, places.IsEmpty ? "none" : _sources[(int)candidates[places[0]].Source].Value);
        json.WriteBoolean("personalised"u8, head.Personalised);
        json.WritePropertyName("items"u8);
        json.WriteRawValue(EncodeItems(head, candidates, places, state), skipInputValidation: true);
        WriteModel(json, head);
        WriteDiagnostics(json, head);
        WriteNext(json, head.Cursor, candidates, places);
        json.WriteEndObject();
        json.Flush();
        return new Utf8Response(buffer.WrittenSpan);
    }

    /// <summary>Writes a product's id, name and other catalogue fields into the current JSON object.</summary>
    public static void WriteCard(Utf8JsonWriter json, Product product, CatalogueProduct? offer, CardFormat format)
    {
        var fragment = BeginFragment();
        format.Write(fragment, ProductCard.Get(product, product.Facts, offer));
        json.WritePropertyName("productId"u8);
        json.WriteRawValue(fragment.WrittenSpan, skipInputValidation: true);
    }

    private static ReadOnlySpan<byte> EncodeItems(
        in ResponseHead head, ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places, VisitorState state)
    {
        var json = BeginFragment();
        var reasons = head.Format.GetReasons();
        json.Append("["u8);
        for (var at = 0; at < places.Length; at++)
        {
            ref readonly var candidate = ref candidates[places[at]];
            json.AppendNumber(at == 0 ? "{\"position\":"u8 : ",{\"position\":"u8, at + 1);
            json.Append(",\"productId\":"u8);
            head.Format.Write(json, ProductCard.Get(candidate.Product, candidate.Facts));
            json.Append(",\"score\":"u8);
            var score = float.IsFinite(candidate.Score) ? candidate.Score : 0;
            score.TryFormat(json.GetSpan(MaxNumberLength), out var length, "G6", CultureInfo.InvariantCulture);
            json.Advance(length);
            json.AppendString(",\"source\":"u8, _sources[(int)candidate.Source].EncodedUtf8Bytes);
            json.Append(",\"reason\":"u8);
            var reason = Reasons.Choose(candidate, state, head.Segment, head.Anchors ?? [], head.Now);
            reasons[(int)reason.Kind].Write(json, reason, head.Format.Language);
            json.Append("}"u8);
        }

        json.Append("]"u8);
        return json.WrittenSpan;
    }

    private static ArrayBufferWriter<byte> BeginFragment()
    {
        var fragment = _fragment ??= new ArrayBufferWriter<byte>();
        fragment.ResetWrittenCount();
        return fragment;
    }

    private static void WriteModel(Utf8JsonWriter json, in ResponseHead head)
    {
        if (head.Model?.Generation is not { } generation)
        {
            json.WriteNull("model"u8);
            return;
        }

        json.WriteStartObject("model"u8);
        json.WriteNumber("version"u8, generation.ModelVersion);
        json.WriteString("trainer"u8, generation.Trainer);
        json.WriteNumber("generation"u8, generation.Number);
        WriteRounded(json, "ageSeconds"u8, head.ModelAgeSeconds, "F1");
        json.WriteEndObject();
    }

    private static void WriteDiagnostics(Utf8JsonWriter json, in ResponseHead head)
    {
        if (head.IsInControlGroup)
        {
            json.WriteBoolean("controlGroup"u8, true);
        }

        json.WriteBoolean("degraded"u8, !head.DegradedBecause.IsEmpty);
        if (!head.DegradedBecause.IsEmpty)
        {
            json.WriteString("degradedBecause"u8, head.DegradedBecause);
        }

        if (!head.Filtered.IsEmpty)
        {
            json.WriteString("filtered"u8, head.Filtered);
            json.WriteNumber("fitting"u8, head.Matching);
        }

        if (head.FilterError is { } error)
        {
            json.WritePropertyName("filterError"u8);
            JsonSerializer.Serialize(json, error, JsonSerializerOptions.Web);
        }

        if (head.Unavailable is { } unavailable)
        {
            json.WritePropertyName("unavailable"u8);
            JsonSerializer.Serialize(json, unavailable);
        }

        if (head.Ignored is { Count: > 0 } ignored)
        {
            json.WritePropertyName("ignored"u8);
            JsonSerializer.Serialize(json, ignored);
        }
    }

    private static void WriteNext(
        Utf8JsonWriter json, PageCursor? before, ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var page = new Product[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            page[at] = candidates[places[at]].Product;
        }

        Span<byte> text = stackalloc byte[PageCursor.GetLength(before, page.Length)];
        if (PageCursor.Write(before, page, text) is var length and > 0)
        {
            json.WriteString("next"u8, text[..length]);
        }
    }

    private static void WriteRounded<T>(Utf8JsonWriter json, ReadOnlySpan<byte> name, T number, string format)
        where T : IUtf8SpanFormattable
    {
        Span<byte> digits = stackalloc byte[MaxNumberLength];
        number.TryFormat(digits, out var length, format, CultureInfo.InvariantCulture);
        json.WritePropertyName(name);
        json.WriteRawValue(digits[..length], skipInputValidation: true);
    }
}

/// <summary>The fields of a response other than its products.</summary>
internal readonly ref struct ResponseHead
{
    public string Id { get; init; }

    public DateTimeOffset Now { get; init; }

    /// <summary>The products on the page and in the cart.</summary>
    public IReadOnlyList<string>? Anchors { get; init; }

    /// <summary>Null outside experiments.</summary>
    public required Arm? Arm { get; init; }

    /// <summary>The placement's name: letters, digits and hyphens.</summary>
    public required ReadOnlySpan<byte> Placement { get; init; }

    public required bool Personalised { get; init; }

    public bool IsInControlGroup { get; init; }

    /// <summary>The escaped name of the visitor's segment; null if unknown.</summary>
    public byte[]? Segment { get; init; }

    public CardFormat Format { get; init; }

    public FilterError? FilterError { get; init; }

    public required ServedModel? Model { get; init; }

    public required double ModelAgeSeconds { get; init; }

    /// <summary>The reason why the response is degraded, or empty if it is not.</summary>
    public required ReadOnlySpan<byte> DegradedBecause { get; init; }

    /// <summary>The outcome of the filter, or empty if there is no filter.</summary>
    public required ReadOnlySpan<byte> Filtered { get; init; }

    public required int Matching { get; init; }

    public required PageCursor? Cursor { get; init; }

    /// <summary>The request's products that have no available variant, or null if there are none.</summary>
    public IReadOnlyList<string>? Unavailable { get; init; }

    /// <summary>The parts of the request that had no effect. It is null or empty if there are none.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }
}

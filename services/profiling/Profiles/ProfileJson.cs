using System.Buffers;
using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Profiling.Profiles;

/// <summary>A profile in its stored JSON form, which is written to the response without being deserialized.</summary>
internal sealed class ProfileJson : IResult, IEndpointMetadataProvider
{
    private static readonly byte[] _null = "null"u8.ToArray();
    private static readonly byte[] _end = "}"u8.ToArray();

    // The same serializer options as for responses.
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly ReadOnlyMemory<byte> _profile;
    private readonly ReadOnlyMemory<byte> _predictions;
    private readonly ReadOnlyMemory<byte> _rest;

    private ProfileJson(
        ReadOnlyMemory<byte> profile, ReadOnlyMemory<byte> predictions, ReadOnlyMemory<byte> rest) =>
        (_profile, _predictions, _rest) = (profile, predictions, rest);

    // Predictions are the last member of a profile and are stored separately.
    private static ReadOnlySpan<byte> NoPredictions => "\"predictions\":null}"u8;

    /// <summary>Combines a customer's stored profile and predictions.</summary>
    /// <param name="profile">The profile without predictions, serialized by <see cref="Write{TValue}"/>.</param>
    /// <param name="predictions">The predictions, serialized in the same way. Empty if there are none.</param>
    /// <returns>Null if the profile is missing or was written by a release with fewer fields.</returns>
    public static ProfileJson? From(ReadOnlyMemory<byte> profile, ReadOnlyMemory<byte> predictions) =>
        profile.Span.EndsWith(NoPredictions)
            ? new ProfileJson(profile[..^"null}".Length], predictions.IsEmpty ? _null : predictions, _end)
            : null;

    /// <summary>Serializes a newly computed profile.</summary>
    public static ProfileJson From(CustomerProfile profile) => From(
        Write(profile with { Predictions = null }),
        profile.Predictions is { } predictions ? Write(predictions) : default)!;

    /// <summary>Returns a copy with the products to offer next, which are null if they are unavailable.</summary>
    public ProfileJson With(IReadOnlyList<NextProduct>? products)
    {
        byte[] rest = [.. ",\"nextProducts\":"u8, .. products is null ? _null : Write(products), .. _end];
        return new ProfileJson(_profile, _predictions, rest);
    }

    /// <summary>Serializes a profile or its predictions for storage.</summary>
    public static byte[] Write<TValue>(TValue value) => JsonSerializer.SerializeToUtf8Bytes(value, _json);

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) =>
        builder.Metadata.Add(new ProducesResponseTypeAttribute<CustomerProfile>(
            StatusCodes.Status200OK, "application/json"));

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        response.ContentType = "application/json; charset=utf-8";
        response.ContentLength = _profile.Length + _predictions.Length + _rest.Length;
        CopyTo(response.BodyWriter);
        await response.BodyWriter.FlushAsync(httpContext.RequestAborted);
    }

    /// <summary>Deserializes the profile.</summary>
    public CustomerProfile Read()
    {
        var buffer = new ArrayBufferWriter<byte>();
        CopyTo(buffer);
        return JsonSerializer.Deserialize<CustomerProfile>(buffer.WrittenSpan, _json)!;
    }

    private void CopyTo(IBufferWriter<byte> writer)
    {
        writer.Write(_profile.Span);
        writer.Write(_predictions.Span);
        writer.Write(_rest.Span);
    }
}

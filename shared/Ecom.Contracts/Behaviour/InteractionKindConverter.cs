using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Contracts.Behaviour;

/// <summary>
/// Serializes kinds by name. A name added by a later version is read as <see cref="Unknown"/>, so that it does not fail
/// the up to 99 other interactions in its message.
/// </summary>
internal sealed class InteractionKindConverter : JsonConverter<InteractionKind>
{
    public const InteractionKind Unknown = (InteractionKind)(-1);

    private static readonly JsonConverter<InteractionKind> _names = (JsonConverter<InteractionKind>)
        new JsonStringEnumConverter<InteractionKind>().CreateConverter(
            typeof(InteractionKind), JsonSerializerOptions.Default);

    public override InteractionKind Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        try
        {
            return _names.Read(ref reader, typeToConvert, options);
        }
        catch (JsonException) when (reader.TokenType == JsonTokenType.String)
        {
            return Unknown;
        }
    }

    public override void Write(Utf8JsonWriter writer, InteractionKind value, JsonSerializerOptions options) =>
        _names.Write(writer, value, options);
}

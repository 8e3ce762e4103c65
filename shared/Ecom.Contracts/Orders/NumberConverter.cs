using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Ecom.Contracts.Orders;

/// <summary>Keeps a decimal a JSON number. MassTransit would write it as a string.</summary>
internal sealed class NumberConverter : JsonConverterFactory
{
    public override bool CanConvert(Type typeToConvert) => typeToConvert == typeof(decimal);

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        JsonMetadataServices.DecimalConverter;
}

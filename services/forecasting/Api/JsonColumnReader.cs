using System.Data;
using System.Text.Json;
using Dapper;

namespace Ecom.Forecasting.Api;

/// <summary>Maps a property to a column of JSON.</summary>
internal sealed class JsonColumnReader<T> : SqlMapper.TypeHandler<T>
{
    public override T? Parse(object value) =>
        JsonSerializer.Deserialize<T>((string)value, JsonSerializerOptions.Web);

    public override void SetValue(IDbDataParameter parameter, T? value) =>
        parameter.Value = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}

using Ecom.Storage.Postgres;

namespace Ecom.Forecasting.Api;

/// <summary>Maps a JSON column to and from a value.</summary>
internal sealed class JsonColumnReader<T> : JsonColumn<T>;

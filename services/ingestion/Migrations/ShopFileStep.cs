using System.Text.Json;
using Ecom.Ingestion.Operations;
using Ecom.Storage.Restores;

namespace Ecom.Ingestion.Migrations;

/// <summary>Stores the settings of a backup's <c>shop.json</c>, the only place where older releases had them.</summary>
internal sealed partial class ShopFileStep(ShopStore store, ILogger<ShopFileStep> logger) : IRestoreStep
{
    private const string Name = "shop.json";

    public async Task RecoverAsync(Restore restore, CancellationToken cancellation)
    {
        if (await restore.ReadFileAsync(Name, cancellation) is not { } content)
        {
            return;
        }

        ShopDescription shop;
        try
        {
            shop = ShopPublisher.Parse(Name, content);
        }
        catch (Exception error)
            when (error is InvalidDataException or JsonException or FormatException or InvalidOperationException)
        {
            LogInvalid(error.Message);
            return;
        }

        await store.ImportAsync(shop, cancellation);
    }

    [LoggerMessage(
        Level = LogLevel.Error, Message = "The backup's shop.json is invalid, so check the shop's settings: {Reason}")]
    private partial void LogInvalid(string reason);
}

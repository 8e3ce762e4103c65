using System.Xml.Linq;
using Dapper;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Npgsql;

namespace Ecom.Console.Sessions;

/// <summary>Stores the keys that protect cookies and forms, so that all replicas share them.</summary>
internal sealed class DataProtectionKeyStore(NpgsqlDataSource database, IConfiguration configuration) : IXmlRepository
{
    public IReadOnlyCollection<XElement> GetAllElements()
    {
        using var connection = database.OpenConnection();
        var keys = connection.Query<(string Name, string Xml)>("select name, xml from data_protection_keys")
            .ToDictionary(key => key.Name, key => XElement.Parse(key.Xml));
        foreach (var file in ListKeyFiles())
        {
            if (Path.GetFileNameWithoutExtension(file) is var name && keys.TryAdd(name, XElement.Load(file)))
            {
                StoreElement(keys[name], name);
            }
        }

        return keys.Values;
    }

    public void StoreElement(XElement element, string friendlyName)
    {
        using var connection = database.OpenConnection();
        connection.Execute(
            "insert into data_protection_keys (name, xml) values (@friendlyName, @xml) on conflict do nothing",
            new { friendlyName, xml = element.ToString(SaveOptions.DisableFormatting) });
    }

    // Earlier releases kept the keys in files.
    private string[] ListKeyFiles() =>
        configuration["Storage:Path"] is { Length: > 0 } storage
        && Path.Combine(storage, "session-keys") is var folder && Directory.Exists(folder)
            ? Directory.GetFiles(folder, "*.xml")
            : [];
}

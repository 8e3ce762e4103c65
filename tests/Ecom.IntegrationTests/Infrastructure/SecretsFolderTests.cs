using System.Text.Json;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Setup;
using Ecom.Hosting.Settings;
using Microsoft.Extensions.Configuration;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

public sealed class SecretsFolderTests : IDisposable
{
    private readonly InstanceDirectory _checkout = new(Directory.CreateTempSubdirectory("ecom-secrets-").FullName);

    private SecretsFolder Folder => new(Path.Combine(_checkout.Root, "compose"));

    public void Dispose() => Directory.Delete(_checkout.Root, recursive: true);

    [Fact]
    public void A_service_gets_only_its_own_secrets_and_a_second_run_changes_nothing()
    {
        RunForCompose();
        var files = ReadFiles("");

        RunForCompose();

        Assert.Equal(files, ReadFiles(""));
        var own = string.Concat(ReadFiles("fraud").Values);
        Assert.Equal(["fraud", "telemetry"], Folder.ReadClearKeys().Where(IsIncluded).Select(key => key.Key));
        Assert.Equal(
            ["FRAUD_DB_PASSWORD", "RABBITMQ_PASSWORD", "REDIS_PASSWORD"],
            ReadFiles("cli").Where(IsIncluded).Select(file => file.Key)
                .Where(name => name.EndsWith("_PASSWORD", StringComparison.Ordinal)).Order());
        Assert.Equal("700", Convert.ToString((int)new DirectoryInfo(Folder.Root).UnixFileMode, 8));

        bool IsIncluded(KeyValuePair<string, string> secret) =>
            secret.Value.Length > 0 && own.Contains(secret.Value, StringComparison.Ordinal);
    }

    [Fact]
    public void The_broker_of_an_earlier_installation_gets_a_user_that_can_only_read_alerts()
    {
        WriteEarlierInstallation();

        RunForCompose();

        var definitions = JsonElement.Parse(ReadFiles("rabbitmq")["definitions.json"]);
        var password = definitions.GetProperty("users")[1].GetProperty("password");
        Assert.Equal($"amqp://ecom-alerts:{password}@rabbitmq:5672/ecom", Folder.AlertAccount.Address);
        Assert.Equal(
            """{"user":"ecom-alerts","vhost":"ecom","configure":"^$","write":"^$","read":"^fraud-alerts$"}""",
            definitions.GetProperty("permissions")[1].GetRawText());
    }

    [Fact]
    public void External_servers_must_be_given_once_and_their_options_reach_the_services()
    {
        var failure = Assert.Throws<SetupException>(() => Folder.Ensure(_ => null));
        Assert.StartsWith("Set ECOM_POSTGRES", failure.Message, StringComparison.Ordinal);

        Folder.Ensure(new Dictionary<string, string>
        {
            ["ECOM_POSTGRES"] = "Host=db.example;Username=admin;Password=secret;SSL Mode=VerifyFull",
            ["ECOM_REDIS"] = "cache.example",
            ["ECOM_RABBITMQ"] = "amqp://broker.example",
        }.GetValueOrDefault);
        Folder.Ensure(name => name == "ECOM_REDIS" ? "moved.example" : null);

        var postgres = new NpgsqlConnectionStringBuilder(ReadSetting("ConnectionStrings:Postgres"));
        Assert.Equal(("ecom_training", SslMode.VerifyFull), (postgres.Username, postgres.SslMode));
        Assert.Equal("moved.example", ReadSetting("ConnectionStrings:Redis"));
        Assert.Equal("600", Convert.ToString((int)new FileInfo(ReadSetting("Keys:Path")!).UnixFileMode, 8));
    }

    [Fact]
    public void An_earlier_installation_keeps_all_its_secrets()
    {
        WriteEarlierInstallation();

        RunForCompose();

        Assert.Equal("b2xkIGtleQ==", ReadSetting("Privacy:HashKey"));
        Assert.Equal("training-old", ReadSetting("Keys:Own"));
        Assert.Equal("telemetry-rotated", ReadSetting("Telemetry:ConsoleKey"));
        Assert.Equal("db-old", new NpgsqlConnectionStringBuilder(ReadSetting("ConnectionStrings:Postgres")).Password);
        Assert.Equal("redis:6379,password=redis-old", ReadSetting("ConnectionStrings:Redis"));
        Assert.Equal("amqp://ecom:rabbit-old@rabbitmq:5672/ecom", ReadSetting("ConnectionStrings:RabbitMq"));
        Assert.Equal("postgres-old", ReadFiles("postgres")["password"]);
        Assert.Equal(("admin-rotated", "bi # old"), (Folder.Find("ECOM_KEY"), Folder.Find("BI_PASSWORD")));
        Assert.Contains(GeneratedKeys.Hash(Folder.ReadClearKeys()["analytics-service"]), Folder.KeyFile);
    }

    [Fact]
    public void The_env_file_does_not_undo_a_restore_but_a_later_change_to_it_applies()
    {
        WriteEarlierInstallation();
        RunForCompose();
        var restored = new Dictionary<string, string> { ["training"] = "training-restored" };

        Folder.Replace("cmVzdG9yZWQ=", restored, """{"keys":[]}""");
        File.AppendAllText(Path.Combine(_checkout.Root, ".env"), "\nTELEMETRY_KEY=edited\nBI_PASSWORD=");
        RunForCompose();

        Assert.Equal("cmVzdG9yZWQ=", ReadSetting("Privacy:HashKey"));
        Assert.Equal("training-restored", ReadSetting("Keys:Own"));
        Assert.Equal(("edited", ""), (ReadSetting("Telemetry:ConsoleKey"), Folder.Find("BI_PASSWORD")));
    }

    [Fact]
    public void A_lost_privacy_key_is_not_replaced()
    {
        WriteEarlierInstallation();
        File.Delete(Path.Combine(_checkout.Root, ".env"));

        Assert.Contains("Put that file back", Assert.Throws<SetupException>(RunForCompose).Message);
        Assert.Equal(2, ReadFiles("").Count);
    }

    [Theory]
    [InlineData("keys.json", "{")]
    [InlineData("keys.json", "[]")]
    [InlineData("clear-keys.json", """{"admin":1}""")]
    [InlineData("clear-keys.json", """{"admin":null}""")]
    public void An_invalid_key_file_is_named_and_changes_nothing(string name, string text)
    {
        RunForCompose();
        Folder.Write(name, text);
        var files = ReadFiles("");

        Assert.Contains($"{name} is not valid", Assert.Throws<SetupException>(RunForCompose).Message);
        Assert.Equal(files, ReadFiles(""));
    }

    [Theory]
    [InlineData("given", "given")]
    [InlineData("", "from-file")]
    public void A_setting_that_has_a_value_overrides_its_file(string given, string expected)
    {
        Folder.Write("training/Keys__Own", "from-file\n");

        Assert.Equal(expected, ReadSetting("Keys:Own", given));
    }

    private void RunForCompose() => ComposeSecrets.Ensure(Folder, Path.Combine(_checkout.Root, ".env"));

    private void WriteEarlierInstallation()
    {
        _checkout.WritePrivate(".env", """
            POSTGRES_PASSWORD=postgres-old
            # POSTGRES_PASSWORD=older
            export REDIS_PASSWORD="redis-old"
            RABBITMQ_PASSWORD=rabbit-old # a comment
            PRIVACY_HASH_KEY=b2xkIGtleQ==
            TRAINING_DB_PASSWORD=db-old
            TRAINING_KEY=training-old
            ADMIN_KEY=admin-old
            TELEMETRY_KEY=telemetry-rotated
            BI_PASSWORD='bi # old'
            """.ReplaceLineEndings("\r\n"));
        Folder.Write("clear-keys.json", """{"admin":"admin-rotated","telemetry":"telemetry-old"}""");
        Folder.Write("keys.json", """{"keys":[]}""");
    }

    private string? ReadSetting(string name, string? given = null)
    {
        using var configuration = new ConfigurationManager();
        configuration["Secrets:Path"] = Path.Combine(Folder.Root, "training");
        configuration[name] = given;
        configuration.AddSecretFiles();
        return configuration[name];
    }

    private Dictionary<string, string> ReadFiles(string subfolder)
    {
        var root = Path.Combine(Folder.Root, subfolder);
        return Directory.GetFiles(root, "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.GetRelativePath(root, file), File.ReadAllText);
    }
}

using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.UnitTests.Cli;

public sealed class PostgresToolsTests
{
    [Fact]
    public void A_server_newer_than_the_client_tools_names_the_package_to_install() => Assert.Contains(
        "postgresql-client-99",
        Assert.Throws<SetupException>(() => PostgresTools.Find("pg_dump", 99)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Verification_without_a_custom_certificate_uses_the_system_certificates()
    {
        var variables = PostgresTools.Variables(new NpgsqlConnectionStringBuilder("Host=db;SSL Mode=VerifyFull"));

        Assert.True(File.Exists(variables.ToDictionary().GetValueOrDefault("PGSSLROOTCERT")));
    }
}

using Ecom.Cli.Infrastructure;
using Npgsql;

namespace Ecom.UnitTests.Cli;

public sealed class PostgresToolsTests
{
    [Fact]
    public void A_server_that_is_newer_than_the_programs_names_the_package_to_install() => Assert.Contains(
        "postgresql-client-99",
        Assert.Throws<SetupException>(() => PostgresTools.Find("pg_dump", 99)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_server_that_is_verified_without_a_certificate_of_the_users_is_checked_against_the_systems()
    {
        var variables = PostgresTools.Variables(new NpgsqlConnectionStringBuilder("Host=db;SSL Mode=VerifyFull"));

        Assert.True(File.Exists(variables.ToDictionary().GetValueOrDefault("PGSSLROOTCERT")));
    }
}

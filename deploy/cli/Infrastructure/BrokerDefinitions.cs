using System.Text.Json;

namespace Ecom.Cli.Infrastructure;

/// <summary>The definitions that a RabbitMQ container imports at every start, before it accepts connections.</summary>
internal static class BrokerDefinitions
{
    /// <summary>Returns the users, the virtual host and a policy, as JSON.</summary>
    /// <remarks>
    /// Version 1.0 created its error queues without a delivery limit. Without the policy, RabbitMQ 4 would drop their
    /// messages after they have been listed 20 times.
    /// </remarks>
    public static string Create(string password, string alertPassword) =>
        Create(password, new AlertAccount("amqp://rabbitmq/ecom", alertPassword));

    private static string Create(string password, AlertAccount alerts) => $$"""
        {
          "vhosts": [{"name": "ecom"}],
          "users": [
            {"name": "ecom", "password": {{JsonSerializer.Serialize(password)}}, "tags": ["administrator"]},
            {"name": "{{alerts.User}}", "password": {{JsonSerializer.Serialize(alerts.Password)}}, "tags": []}
          ],
          "permissions": [
            {"user": "ecom", "vhost": "ecom", "configure": ".*", "write": ".*", "read": ".*"},
            {{JsonSerializer.Serialize(alerts.Permissions)}}
          ],
          "policies": [{
            "vhost": "ecom", "name": "ecom-keep", "pattern": "_error$|^fraud-alerts-dead$", "apply-to": "queues",
            "priority": 0, "definition": {"delivery-limit": 2147483647}
          }]
        }
        """;

    /// <summary>Returns the lines of rabbitmq.conf that import a file of definitions.</summary>
    public static string GetSettings(string path) =>
        $"definitions.import_backend = local_filesystem\ndefinitions.local.path = {path}\n";
}

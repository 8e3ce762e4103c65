using System.CommandLine;
using System.CommandLine.Help;
using Ecom.Cli.Commands;
using Ecom.Lab.Commands;

// ./ecom runs this program for three of its commands, so the help shows them as subcommands of ./ecom.
return await Terminal.InvokeAsync(
    new Command("ecom-cli")
    {
        new HelpOption(), BenchCommand.Create(), EvaluateCommand.Create(), ConsoleCommands.Screenshots(),
    },
    args);

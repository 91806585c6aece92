/** The steps and questions of the lessons in German, as in web/german.ts. They are loaded with the lessons, so the shop does not wait for them. */
import type { Translation } from '../templates.ts';

export const lessonsGerman: readonly Translation[] = [
  ['Which tabs hold a key?', 'Welche Tabs haben einen Schlüssel?'],
  [
    'How each tab works that out by itself, without asking the others.',
    'Wie jeder Tab das selbst herausfindet, ohne die anderen zu fragen.',
  ],
  [
    'Five open tabs are one store. Each keeps a part of the data, and none of them is in charge.',
    'Fünf offene Tabs sind ein Speicher. Jeder bewahrt einen Teil der Daten auf, und keiner ist der Chef.',
  ],
  [
    'They share a ring of 16 partitions. All five know which tab owns which, so none of them has to ask.',
    'Sie teilen sich einen Ring aus 16 Partitionen. Alle fünf wissen, wem welche gehört, also muss keiner fragen.',
  ],
  [
    'Where is the cart? A hash turns its name into a place on the ring: the same place on every tab.',
    'Wo ist der Warenkorb? Ein Hash macht aus seinem Namen einen Platz auf dem Ring: auf jedem Tab denselben.',
  ],
  [
    'From there we walk clockwise. The first partition is Ant’s, so Ant keeps the first copy.',
    'Von dort gehen wir im Uhrzeigersinn. Die erste Partition gehört Ameise, also bewahrt Ameise die erste Kopie auf.',
  ],
  [
    'The next tab on the way is Bee. It keeps the second copy.',
    'Der nächste Tab auf dem Weg ist Biene. Dort liegt die zweite Kopie.',
  ],
  [
    'Then comes Cat, with the third. Each key has three copies on three tabs, so the walk ends here.',
    'Dann kommt Coyote mit der dritten. Jeder Schlüssel hat drei Kopien auf drei Tabs, also endet der Weg hier.',
  ],
  [
    'We put an apple into the cart at Elk, which is no owner. Elk does the same walk, and sends the apple to all three.',
    'Wir legen bei Elch einen Apfel in den Warenkorb. Elch ist kein Besitzer, geht denselben Weg und schickt den Apfel an alle drei.',
  ],
  [
    'Ant, Bee and Cat have the apple on their disks. If one of them is lost, two are left.',
    'Ameise, Biene und Coyote haben den Apfel auf der Platte. Geht einer davon verloren, sind zwei übrig.',
  ],
  ['Your turn: which tabs keep honey?', 'Jetzt du: Welche Tabs bewahren Honig auf?'],
  [
    'Begin at the pin, and go clockwise. The first three tabs that you meet keep it.',
    'Beginn an der Nadel und geh im Uhrzeigersinn. Die ersten drei Tabs, die du triffst, bewahren ihn auf.',
  ],
  ['Each key has three copies: go on clockwise.', 'Jeder Schlüssel hat drei Kopien: Geh im Uhrzeigersinn weiter.'],
  [
    'We put honey into the store, and these three have it. You can do what every tab does.',
    'Wir haben Honig gespeichert, und diese drei haben ihn. Du kannst jetzt, was jeder Tab tut.',
  ],
  ['Why is a tab skipped?', 'Warum wird ein Tab ausgelassen?'],
  ['Other browsers come first, and new tabs come last.', 'Andere Browser kommen zuerst, neue Tabs zuletzt.'],
  [
    'Your turn: Ant and Dog share a browser, and Elk is new. Which tabs keep the plum?',
    'Jetzt du: Ameise und Dachs sind im selben Browser, und Elch ist neu. Welche Tabs bewahren die Pflaume auf?',
  ],
  [
    'Skip a tab if its browser already has a copy, and skip the new tab.',
    'Lass einen Tab aus, wenn sein Browser schon eine Kopie hat, und lass den neuen Tab aus.',
  ],
  [
    'Three copies in three browsers, and none of them is with the new tab.',
    'Drei Kopien in drei Browsern, und keine davon beim neuen Tab.',
  ],
  [
    'Ant and Dog are tabs of one browser, Bee and Elk of another one. Elk has just joined.',
    'Ameise und Dachs sind Tabs eines Browsers, Biene und Elch eines anderen. Elch ist gerade dazugekommen.',
  ],
  [
    'We look for the owners of the cart. The first tab on the walk is Dog: it keeps the first copy.',
    'Wir suchen die Besitzer des Warenkorbs. Der erste Tab auf dem Weg ist Dachs: Er bewahrt die erste Kopie auf.',
  ],
  [
    'Next comes Ant. If a browser closes, all its tabs close, so the walk skips Ant for now.',
    'Dann kommt Ameise. Wird ein Browser geschlossen, schließen sich alle seine Tabs; also lässt der Weg Ameise vorerst aus.',
  ],
  [
    'Next comes Elk. Many new tabs are soon closed again, so a tab comes last in its first ten minutes.',
    'Dann kommt Elch. Viele neue Tabs werden bald wieder geschlossen, also kommt ein Tab in seinen ersten zehn Minuten zuletzt.',
  ],
  [
    'Bee keeps the second copy: it is in another browser, and it is not new.',
    'Biene bewahrt die zweite Kopie auf: anderer Browser, und nicht neu.',
  ],
  [
    'The walk goes on to Cat, in the third browser. It keeps the third copy.',
    'Der Weg führt weiter zu Coyote im dritten Browser. Dort liegt die dritte Kopie.',
  ],
  [
    'We put an apple into the cart. Whichever browser closes now, two copies are left.',
    'Wir legen einen Apfel in den Warenkorb. Welcher Browser jetzt auch geschlossen wird: Zwei Kopien bleiben.',
  ],
  ['When is something saved?', 'Wann ist etwas gespeichert?'],
  [
    'How many disks must have it, and what the receipt tells you.',
    'Auf wie vielen Platten es sein muss und was dir die Quittung sagt.',
  ],
  [
    'Ant, Bee and Cat own the cart. A put counts as saved when two of the three have it on disk: W = 2.',
    'Ameise, Biene und Coyote besitzen den Warenkorb. Eine Änderung gilt als gespeichert, wenn zwei der drei sie auf der Platte haben: W = 2.',
  ],
  [
    'We put an apple into the cart at Ant. It writes to its own disk, and sends copies to Bee and Cat meanwhile.',
    'Wir legen bei Ameise einen Apfel in den Warenkorb. Ameise schreibt auf die eigene Platte und schickt zugleich Kopien an Biene und Coyote.',
  ],
  [
    'Ant and one more tab have it on disk: that is enough. We get a receipt, which names them.',
    'Ameise und noch ein Tab haben ihn auf der Platte: Das reicht. Wir bekommen eine Quittung, die beide nennt.',
  ],
  [
    'Now the connection to Cat is slow, and we put a pear. The receipt still comes at once: Ant does not wait for Cat.',
    'Jetzt ist die Verbindung zu Coyote langsam, und wir nehmen eine Birne. Die Quittung kommt trotzdem sofort: Ameise wartet nicht auf Coyote.',
  ],
  [
    'A moment later Cat has the pear, too. W says how long we wait, not how many copies there will be.',
    'Einen Moment später hat auch Coyote die Birne. W sagt, wie lange wir warten, nicht, wie viele Kopien es gibt.',
  ],
  [
    'A get waits for two answers: R = 2. Two of three have the last put, so one of any two knows it.',
    'Wer liest, wartet auf zwei Antworten: R = 2. Zwei von drei haben die letzte Änderung, also kennt sie von je zweien einer.',
  ],
  [
    'Ant loses its connection. It can reach no other tab, so it cannot store anything on two disks.',
    'Ameise verliert die Verbindung. Kein anderer Tab ist zu erreichen, also kann Ameise nichts auf zwei Platten speichern.',
  ],
  [
    'We put a plum there. Ant still accepts it, and the receipt is honest: one disk, under quorum.',
    'Wir legen dort eine Pflaume hinein. Ameise nimmt sie trotzdem an, und die Quittung ist ehrlich: eine Platte, unter dem Quorum.',
  ],
  [
    'The connection is back, and the plum is on all three disks. What Ant accepted is not lost.',
    'Die Verbindung ist zurück, und die Pflaume liegt auf allen drei Platten. Was Ameise angenommen hat, geht nicht verloren.',
  ],
  [
    'Suppose the connection to Bee is slow. We put an apple at Ant. Which disks have it when the receipt comes?',
    'Angenommen, die Verbindung zu Biene ist langsam. Wir legen bei Ameise einen Apfel hinein. Auf welchen Platten ist er, wenn die Quittung kommt?',
  ],
  [
    'Only owners of the cart get a copy, and Ant does not wait for the slowest of them.',
    'Nur Besitzer des Warenkorbs bekommen eine Kopie, und Ameise wartet nicht auf den Langsamsten.',
  ],
  ['Two disks must have it: W = 2.', 'Zwei Platten müssen ihn haben: W = 2.'],
  [
    'The receipt came with the second disk. The copy for Bee was still on its way.',
    'Die Quittung kam mit der zweiten Platte. Die Kopie für Biene war noch unterwegs.',
  ],
  ['What if an owner is away?', 'Was, wenn ein Besitzer fehlt?'],
  [
    'Another tab holds its copy, and hands it over later.',
    'Ein anderer Tab bewahrt seine Kopie auf und übergibt sie später.',
  ],
  [
    'Ant, Bee and Cat own the cart. But people close tabs all the time.',
    'Ameise, Biene und Coyote besitzen den Warenkorb. Aber Tabs werden ständig geschlossen.',
  ],
  [
    'Cat is gone, without a word. The other tabs do not know yet.',
    'Coyote ist weg, ohne ein Wort. Die anderen Tabs wissen es noch nicht.',
  ],
  [
    'We put an apple at Ant, and want three copies. The one for Cat is lost on the way.',
    'Wir legen bei Ameise einen Apfel hinein und wollen drei Kopien. Die für Coyote geht unterwegs verloren.',
  ],
  [
    'Ant stops waiting. The next tab on the walk is Dog: it keeps the copy for Cat. That is called a hint.',
    'Ameise wartet nicht länger. Der nächste Tab auf dem Weg ist Dachs: Er bewahrt die Kopie für Coyote auf. Das nennt man einen Hint.',
  ],
  [
    'By now, all tabs have noticed that Cat is away. It stays an owner, because most tabs come back.',
    'Inzwischen haben alle gemerkt, dass Coyote weg ist. Besitzer bleibt er, denn die meisten Tabs kommen zurück.',
  ],
  [
    'Cat is opened again, on its old disk. It knows nothing of the apple.',
    'Coyote wird wieder geöffnet, mit der alten Platte. Vom Apfel weiß er nichts.',
  ],
  [
    'Dog hands over the apple, and drops its own copy only when Cat has it on disk. Three owners, three copies.',
    'Dachs übergibt den Apfel und wirft die eigene Kopie erst weg, wenn Coyote ihn auf der Platte hat. Drei Besitzer, drei Kopien.',
  ],
  [
    'Suppose Ant and Bee are closed. We put a pear at Cat. Which tabs keep a copy for another one?',
    'Angenommen, Ameise und Biene sind geschlossen. Wir legen bei Coyote eine Birne hinein. Welche Tabs bewahren eine Kopie für einen anderen auf?',
  ],
  [
    'An open owner keeps its own copy, and a closed one gets nothing.',
    'Ein offener Besitzer bewahrt seine eigene Kopie auf, und ein geschlossener bekommt nichts.',
  ],
  [
    'Two owners are away, and each has a stand-in of its own.',
    'Zwei Besitzer fehlen, und jeder hat seine eigene Vertretung.',
  ],
  [
    'The next two tabs on the walk stand in, one for each owner that is away.',
    'Die nächsten zwei Tabs auf dem Weg springen ein, einer für jeden Besitzer, der fehlt.',
  ],
  ['What if two tabs write at once?', 'Was, wenn zwei Tabs zugleich schreiben?'],
  [
    'Both versions stay, until a tab has read and merged them.',
    'Beide Versionen bleiben, bis ein Tab sie gelesen und zusammengeführt hat.',
  ],
  [
    'An apple is in the cart. This version is called Ant:1, the first that Ant has written.',
    'Ein Apfel ist im Warenkorb. Diese Version heißt Ameise:1, die erste, die Ameise geschrieben hat.',
  ],
  [
    'The network breaks in two: Ant and Elk here, Bee, Cat and Dog there. Both sides go on.',
    'Das Netz zerbricht in zwei Teile: hier Ameise und Elch, dort Biene, Coyote und Dachs. Beide Seiten machen weiter.',
  ],
  [
    'On Ant’s side, a customer takes a pear instead. Ant:2 comes after Ant:1, so it replaces the apple.',
    'Auf der Seite von Ameise nimmt eine Kundin stattdessen eine Birne. Ameise:2 kommt nach Ameise:1, also ersetzt sie den Apfel.',
  ],
  [
    'On the other side, a customer takes a plum. Bee:1 comes after Ant:1, too, and knows nothing of the pear.',
    'Auf der anderen Seite nimmt ein Kunde eine Pflaume. Auch Biene:1 kommt nach Ameise:1 und weiß nichts von der Birne.',
  ],
  [
    'The network is whole again. Neither version has seen the other, so neither may win: both stay, as siblings.',
    'Das Netz ist wieder ganz. Keine Version hat die andere gesehen, also darf keine gewinnen: Beide bleiben, als Geschwister.',
  ],
  [
    'A tab that reads the cart gets both, with a context: a note that says “I have seen Ant:2 and Bee:1”.',
    'Ein Tab, der den Warenkorb liest, bekommt beide, mit einem Kontext: einer Notiz, die sagt: „Ich habe Ameise:2 und Biene:1 gesehen.“',
  ],
  [
    'The shop merges them, and sends the note along. The new version has seen both, so it replaces both.',
    'Der Laden führt sie zusammen und schickt die Notiz mit. Die neue Version hat beide gesehen, also ersetzt sie beide.',
  ],
  [
    'Elk and Dog read the cart: “pear, plum”. Elk puts an apple. Then Dog puts honey, with the note of what it read. What is there now?',
    'Elch und Dachs lesen den Warenkorb: „Birne, Pflaume“. Elch schreibt „Apfel“. Dann schreibt Dachs „Honig“, mit der Notiz, was er gelesen hat. Was steht jetzt da?',
  ],
  [
    'Both notes say that “pear, plum” was seen, so that version is replaced.',
    'Beide Notizen sagen, dass „Birne, Pflaume“ gesehen wurde, also ist diese Version ersetzt.',
  ],
  [
    'A version goes only when a tab that has seen it writes. Which tab has seen which version?',
    'Eine Version geht erst, wenn ein Tab schreibt, der sie gesehen hat. Welcher Tab hat welche Version gesehen?',
  ],
  [
    'Dog’s note does not know the apple, so honey cannot replace it, although it came later.',
    'Die Notiz von Dachs kennt den Apfel nicht, also kann der Honig ihn nicht ersetzen, obwohl er später kam.',
  ],
  ['Why does deleted data stay deleted?', 'Warum bleibt Gelöschtes gelöscht?'],
  [
    'If a tab has seen a change and no longer has it, the change was deleted.',
    'Hat ein Tab eine Änderung gesehen und hat sie nicht mehr, dann wurde sie gelöscht.',
  ],
  [
    'An apple is in the cart, on three disks. Its name is Ant:1.',
    'Ein Apfel ist im Warenkorb, auf drei Platten. Sein Name ist Ameise:1.',
  ],
  ['Cat is closed. The apple is still on its disk.', 'Coyote ist geschlossen. Der Apfel liegt noch auf dessen Platte.'],
  [
    'We delete the apple. Ant and Bee drop it, and remember its name: they have seen Ant:1.',
    'Wir löschen den Apfel. Ameise und Biene werfen ihn weg und merken sich seinen Namen: Ameise:1 haben sie gesehen.',
  ],
  [
    'Cat comes back, and has the apple. If the others had forgotten its name, it would be new to them.',
    'Coyote kommt zurück und hat den Apfel. Hätten die anderen seinen Namen vergessen, wäre er neu für sie.',
  ],
  [
    'But they have seen Ant:1, and no longer have it. So it was deleted, and Cat drops it, too.',
    'Aber sie haben Ameise:1 gesehen und haben es nicht mehr. Also wurde es gelöscht, und auch Coyote wirft es weg.',
  ],
  ['A tab that reads the cart is told: deleted.', 'Ein Tab, der den Warenkorb liest, erfährt: gelöscht.'],
  [
    'Names take room, so they are forgotten in the end: here after seconds, normally after seven days of open tabs.',
    'Namen brauchen Platz, also werden sie am Ende vergessen: hier nach Sekunden, normalerweise nach sieben Tagen mit offenen Tabs.',
  ],
  [
    'Suppose a pear is in the cart, Bee and Elk are closed, and we delete the pear. Whose disk still has it?',
    'Angenommen, eine Birne ist im Warenkorb, Biene und Elch sind geschlossen, und wir löschen die Birne. Wessen Platte hat sie noch?',
  ],
  [
    'A tab that hears of the delete drops the pear, and some tabs never had it.',
    'Ein Tab, der von der Löschung hört, wirft die Birne weg, und manche hatten sie nie.',
  ],
  ['A tab that is away still has the pear on disk.', 'Ein Tab, der fehlt, hat die Birne noch auf der Platte.'],
  [
    'Bee was away, and has not heard of it. When it is back, the other tabs tell it, and the pear is gone there, too.',
    'Biene fehlte und hat nichts davon gehört. Ist sie zurück, sagen es ihr die anderen Tabs, und auch dort ist die Birne weg.',
  ],
  ['How is a lost copy found?', 'Wie findet sich eine verlorene Kopie?'],
  [
    'Owners compare one short number, and look closer only where it differs.',
    'Besitzer vergleichen eine kurze Zahl und sehen nur genauer hin, wo sie abweicht.',
  ],
  [
    'An apple is on three disks. Each owner sums up all keys of a partition in one number: the root of a tree.',
    'Ein Apfel liegt auf drei Platten. Jeder Besitzer fasst alle Schlüssel einer Partition in einer Zahl zusammen: der Wurzel eines Baums.',
  ],
  [
    'Cat’s browser clears its storage. The apple is gone there, and Cat cannot know what it lacks.',
    'Der Browser von Coyote leert seinen Speicher. Der Apfel ist dort weg, und Coyote kann nicht wissen, was fehlt.',
  ],
  [
    'So Cat compares its roots with those of the other owners at once. They differ: something is missing.',
    'Also vergleicht Coyote sofort seine Wurzeln mit denen der anderen Besitzer. Sie sind verschieden: Es fehlt etwas.',
  ],
  [
    'They go down the tree, only where it differs: to a branch, to a leaf, to the one key.',
    'Sie gehen den Baum hinunter, nur wo er abweicht: zu einem Ast, zu einem Blatt, zu dem einen Schlüssel.',
  ],
  [
    'Ant and Bee send the apple, and nothing else. The roots are equal again.',
    'Ameise und Biene schicken den Apfel und sonst nichts. Die Wurzeln sind wieder gleich.',
  ],
  [
    'Owners keep comparing, every ten seconds: one short message and its answer, however many keys there are.',
    'Besitzer vergleichen weiter, alle zehn Sekunden: eine kurze Nachricht und ihre Antwort, egal wie viele Schlüssel es gibt.',
  ],
  [
    'Suppose Ant, Bee and Dog lose all that they have stored. Which tabs have the apple half a minute later?',
    'Angenommen, Ameise, Biene und Dachs verlieren alles, was sie gespeichert haben. Welche Tabs haben eine halbe Minute später den Apfel?',
  ],
  [
    'That tab does not own the cart: it never had the apple, and does not lack it.',
    'Dieser Tab besitzt den Warenkorb nicht: Er hatte den Apfel nie, und ihm fehlt nichts.',
  ],
  [
    'One copy is left, and owners compare what they have.',
    'Eine Kopie ist übrig, und Besitzer vergleichen, was sie haben.',
  ],
  [
    'One copy was enough: both owners found out by themselves what they lacked.',
    'Eine Kopie hat gereicht: Beide Besitzer haben selbst herausgefunden, was ihnen fehlte.',
  ],
];
